package dev.upg.lsp;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.upg.language.check.BuiltInModules;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.lsp4j.DidChangeConfigurationParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesRegistrationOptions;
import org.eclipse.lsp4j.DidChangeWorkspaceFoldersParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.FileSystemWatcher;
import org.eclipse.lsp4j.InitializedParams;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Registration;
import org.eclipse.lsp4j.RegistrationParams;
import org.eclipse.lsp4j.SetTraceParams;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.services.JsonNotification;
import org.eclipse.lsp4j.jsonrpc.services.JsonRequest;

/**
 * The session with one editor: its life cycle, settings and open files.
 *
 * <p>This class and {@link Requests} declare only the messages that upg supports. Implementing LSP4J's {@code LanguageServer} would
 * load the classes of the whole protocol at startup.
 */
public final class Server {
  private static final long STACK_BYTES = 16 << 20;

  /** Runs all analysis on one thread, in the order in which the messages arrived. */
  private final ExecutorService worker = Executors
      .newSingleThreadExecutor(Thread.ofPlatform().name("upg-lsp").daemon().stackSize(STACK_BYTES).factory());
  private final Tools tools;
  private final Workspace workspace;
  private final Problems problems;
  private final List<Path> defaultInventories;
  private final CompletableFuture<Void> finished = new CompletableFuture<>();
  private Editor editor;
  private boolean started;
  private boolean watchesFiles;
  private boolean publishPending;
  private volatile boolean shutDown;

  /** The messages that the server sends. */
  public interface Editor {
    @JsonNotification("textDocument/publishDiagnostics")
    void publish(PublishDiagnosticsParams diagnostics);

    @JsonNotification("window/showMessage")
    void show(MessageParams message);

    @JsonRequest("client/registerCapability")
    CompletableFuture<Void> register(RegistrationParams registrations);
  }

  private Server(Tools tools, List<Path> inventories) {
    this.tools = tools;
    this.workspace = new Workspace(tools);
    this.problems = new Problems(workspace, tools);
    this.defaultInventories = inventories;
    workspace.useInventories(inventories);
  }

  /**
   * Serves until the editor sends {@code exit} or closes the input.
   *
   * @param inventories used unless the editor sets its own
   * @return whether the editor sent {@code shutdown} first
   */
  public static boolean serve(Tools tools, List<Path> inventories, InputStream in, OutputStream out) {
    var server = new Server(tools, inventories);
    // The parser and the built-in modules load while this thread sets up the protocol.
    server.run(() -> BuiltInModules.ALL.forEach(server.workspace.library()::load));
    var reader = Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    var requests = new Requests(server::request, server.workspace, server.problems, tools);
    var launcher = new Launcher.Builder<Editor>().setLocalServices(List.of(server, requests))
        .setRemoteInterface(Editor.class).setClassLoader(Server.class.getClassLoader())
        .setInput(new BufferedInputStream(in)).setOutput(new BufferedOutputStream(out)).setExecutorService(reader)
        .create();
    server.editor = launcher.getRemoteProxy();
    launcher.startListening();
    // The reader has one thread, so this runs when the input has ended.
    reader.execute(server::exit);
    server.finished.join();
    return server.shutDown;
  }

  /** Takes JSON, because LSP4J's class would load the client capabilities of every feature in the protocol. */
  @JsonRequest("initialize")
  public CompletableFuture<Map<String, Object>> initialize(JsonObject params) {
    return call(() -> {
      started = true;
      watchesFiles = params.get("capabilities") instanceof JsonObject all
          && all.get("workspace") instanceof JsonObject some
          && some.get("didChangeWatchedFiles") instanceof JsonObject watching
          && new JsonPrimitive(true).equals(watching.get("dynamicRegistration"));
      if (params.get("workspaceFolders") instanceof JsonArray folders) {
        folders.forEach(folder -> workspace.addFolder(folder.getAsJsonObject().get("uri").getAsString()));
      }
      if (params.get("rootUri") instanceof JsonPrimitive root) {
        workspace.addFolder(root.getAsString());
      }
      configure(params.get("initializationOptions"));
      return Map.of("capabilities", Requests.capabilities(), "serverInfo", Map.of("name", "upg"));
    });
  }

  @JsonNotification("initialized")
  public void initialized(InitializedParams params) {
    run(() -> {
      if (watchesFiles) {
        var watchers = Stream.of("**/*.{upg,yml,yaml,ini}", "**/{hosts,inventory}", "**/{group_vars,host_vars}/**")
            .map(glob -> new FileSystemWatcher(Either.forLeft(glob))).toList();
        editor.register(new RegistrationParams(List.of(new Registration("upg-files", "workspace/didChangeWatchedFiles",
            new DidChangeWatchedFilesRegistrationOptions(watchers)))));
      }
    });
  }

  @JsonRequest("shutdown")
  public CompletableFuture<Void> shutdown() {
    return run(() -> shutDown = true);
  }

  @JsonNotification("exit")
  public void exit() {
    run(() -> finished.complete(null));
  }

  @JsonNotification("$/setTrace")
  public void setTrace(SetTraceParams params) {
    // There are no traces, but LSP4J would log the unknown message.
  }

  @JsonNotification("textDocument/didOpen")
  public void didOpen(DidOpenTextDocumentParams params) {
    var file = params.getTextDocument();
    change(() -> workspace.update(file.getUri(), file.getVersion(), file.getText()));
  }

  @JsonNotification("textDocument/didChange")
  public void didChange(DidChangeTextDocumentParams params) {
    var file = params.getTextDocument();
    change(() -> params.getContentChanges()
        .forEach(edit -> workspace.update(file.getUri(), file.getVersion(), edit.getText())));
  }

  @JsonNotification("textDocument/didClose")
  public void didClose(DidCloseTextDocumentParams params) {
    change(() -> workspace.close(params.getTextDocument().getUri()));
  }

  /** Saving rereads the inputs that aren't tracked, such as {@code group_vars} and today's date. */
  @JsonNotification("textDocument/didSave")
  public void didSave(DidSaveTextDocumentParams params) {
    change(() -> workspace.invalidate(params.getTextDocument().getUri()));
  }

  @JsonNotification("workspace/didChangeWatchedFiles")
  public void didChangeWatchedFiles(DidChangeWatchedFilesParams params) {
    change(() -> {
      // Each document tracks the modules that it imports.
      if (params.getChanges().stream().anyMatch(event -> !event.getUri().endsWith(".upg"))) {
        workspace.invalidate();
      }
    });
  }

  @JsonNotification("workspace/didChangeWorkspaceFolders")
  public void didChangeWorkspaceFolders(DidChangeWorkspaceFoldersParams params) {
    change(() -> {
      params.getEvent().getRemoved().forEach(folder -> workspace.removeFolder(folder.getUri()));
      params.getEvent().getAdded().forEach(folder -> workspace.addFolder(folder.getUri()));
    });
  }

  @JsonNotification("workspace/didChangeConfiguration")
  public void didChangeConfiguration(DidChangeConfigurationParams params) {
    change(() -> configure(params.getSettings()));
  }

  private void configure(Object settings) {
    if (settings instanceof JsonObject all && all.has("upg")) {
      configure(all.get("upg"));
    } else if (settings instanceof JsonObject own && own.has("inventory")) {
      var value = own.get("inventory");
      var files = new ArrayList<Path>();
      for (var item : value instanceof JsonArray list ? list.asList() : List.of(value)) {
        if (item instanceof JsonPrimitive name && name.isString()) {
          Optional.of(name.getAsString()).filter(text -> !text.isBlank()).map(Workspace::file).ifPresent(files::add);
        } else if (!item.isJsonNull()) {
          showError("Invalid setting `upg.inventory`: expected a path or a list of paths, found " + item);
        }
      }
      workspace.useInventories(files.isEmpty() ? defaultInventories : files);
    }
  }

  /** The check queues behind the messages that are already waiting, so a burst of keystrokes is checked once. */
  private void change(Runnable change) {
    run(() -> {
      try {
        change.run();
      } catch (RequestFailure failure) {
        showError(failure.getMessage());
      }
      if (!publishPending) {
        publishPending = true;
        run(() -> {
          publishPending = false;
          problems.publish(editor::publish);
        });
      }
    });
  }

  private void showError(String message) {
    editor.show(new MessageParams(MessageType.Error, message));
  }

  private <T> CompletableFuture<T> request(Supplier<T> handler) {
    return call(() -> {
      if (!started || shutDown) {
        throw new ResponseErrorException(shutDown
            ? new ResponseError(ResponseErrorCode.InvalidRequest, "The server has shut down", null)
            : new ResponseError(ResponseErrorCode.ServerNotInitialized, "Expected `initialize` first", null));
      }
      return handler.get();
    });
  }

  /** A task is skipped if its future is cancelled while it waits. */
  private <T> CompletableFuture<T> call(Supplier<T> task) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return task.get();
      } catch (ResponseErrorException expected) {
        throw expected;
      } catch (RuntimeException | StackOverflowError bug) {
        tools.report(bug);
        throw new ResponseErrorException(new ResponseError(ResponseErrorCode.InternalError,
            "This is a bug in upg. See the language server's log.", null));
      }
    }, worker);
  }

  private CompletableFuture<Void> run(Runnable task) {
    return call(() -> {
      task.run();
      return null;
    });
  }
}
