package dev.upg.transport.shell;

import dev.upg.transport.host.Awake;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.Upload;
import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends an {@link Upload} as {@code ssh HOST 'cat >FILE'} would. That is no job: it can't outlive its connection, and it is safe to repeat. */
final class FileTransfer extends FilterInputStream {
  private static final long REPORT_NANOS = Duration.ofSeconds(1).toNanos();

  private final OutputListener listener;
  private final long size;
  private final long start = Awake.nanoTime();
  private long reported = start;
  private long sent;
  private volatile boolean isComplete;
  private volatile IOException failure;

  private FileTransfer(Upload upload, OutputListener listener) throws IOException {
    super(Files.newInputStream(upload.file()));
    this.listener = listener;
    this.size = upload.file().toFile().length();
  }

  /** @return the result of a transfer that failed; empty if the command is next */
  static Optional<CommandResult> send(CommandSupervisor supervisor, Command command, Upload upload,
      OutputListener listener)
      throws HostFailure, InterruptedException {
    var host = supervisor.machine().name();
    var launch = launch(host, command, upload, supervisor.profile());
    try (var file = new FileTransfer(upload, listener)) {
      var task = new CommandSupervisor.Task(launch, command, Optional.of(file));
      // The listener must not be told that the command has begun.
      var finished = supervisor.supervise(task, listener::line);
      if (JobState.said(finished.output().preamble().text()).isPresent()) {
        return Optional.empty();
      }
      if (file.failure != null) {
        throw file.failure;
      }
      var result = finished.result(host, task.user());
      if (!result.succeeded()) {
        return Optional.of(result);
      }
      if (!file.isComplete) {
        throw new HostFailure.ConnectionLost(host, "The upload to `" + host + "` was cut off", null);
      }
      file.report(true);
      return Optional.empty();
    } catch (IOException e) {
      throw new HostFailure.CannotRun(host, "Can't read local file `" + upload.file() + "`: " + e.getMessage(),
          "The upload wasn't completed. Check that the file exists and is readable.");
    }
  }

  private static Launch launch(String host, Command command, Upload upload, ShellProfile profile)
      throws HostFailure.CannotRun {
    var receiver = Launch.of(host,
        new Command(NodeScript.UPLOAD.with(List.of(upload.to())), command.user(), command.directory(), Map.of(),
            Optional.empty(), Optional.empty(), command.timeout(), Optional.empty()).with(command.sudo()),
        profile);
    return receiver
        .after(command.job()
            .map(job -> "upg_j=" + JobPath.of(job, profile).id() + ";" + NodeScript.PREFIX_UNSTARTED.text()).orElse(""),
            profile);
  }

  private void report(boolean hasArrived) {
    reported = Awake.nanoTime();
    listener.uploaded(sent, size, Duration.ofNanos(reported - start), hasArrived);
  }

  @Override
  public int read() throws IOException {
    return Streams.readOne(this);
  }

  /** The node can't tell a read error from the end of the file, so this remembers which it was. */
  @Override
  public int read(byte[] buffer, int offset, int length) {
    try {
      if (Awake.nanoTime() - reported >= REPORT_NANOS) {
        report(false);
      }
      int count = super.read(buffer, offset, length);
      sent += Math.max(0, count);
      isComplete = count < 0;
      return count;
    } catch (IOException e) {
      failure = e;
      return -1;
    }
  }
}
