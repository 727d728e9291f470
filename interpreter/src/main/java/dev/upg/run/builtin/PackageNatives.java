package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.effect.RemoteRequest;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.transport.host.ShellQuote;
import dev.upg.transport.host.Upload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Module {@code package}, and the upload that Pegasus declares again with another {@code on resume}. */
final class PackageNatives {
  private PackageNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("package.sha256", call -> Value.text(sha256(call, 0)));
    natives.put("package.damage", call -> Value.text(archive(call).damage().orElse("")));
    natives.put("package.contents",
        call -> archive(call).contents().<Value>map(Value.Items::ofTexts).orElse(Value.NONE));
    natives.put("service._top_level", call -> Value.Items.ofTexts(archive(call).topLevel()));
    natives.put("package.listing",
        call -> listing(call).<Value>map(paths -> Value.text(String.join("\n", paths))).orElse(Value.NONE));
    natives.put("package.entries",
        call -> listing(call).map(ArchiveListing::topLevel).<Value>map(Value.Items::ofTexts).orElse(Value.NONE));
    natives.put("service._local_matches", PackageNatives::matches);
    natives.put("service._blamed_line", BlamedLine::find);
    natives.put("package.upload", PackageNatives::upload);
    natives.put("package._upload", PackageNatives::upload);
    natives.put("pegasus_server._upload", PackageNatives::upload);
  }

  private static Path localFile(NativeCall call, int argument) throws NativeFailure {
    Path file;
    try {
      file = Path.of(call.text(argument));
    } catch (InvalidPathException e) {
      throw new NativeFailure("Invalid file path: " + e.getReason());
    }
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new NativeFailure("There is no readable file `" + file + "` on this machine",
          "Paths are relative to where `upg` was started: " + Path.of("").toAbsolutePath() + ".");
    }
    return file;
  }

  private static LocalFiles.Reading reading(Path file) throws NativeFailure {
    try {
      return LocalFiles.OF_PROCESS.reading(file);
    } catch (IOException e) {
      throw new NativeFailure("`" + file + "` can't be read: " + e.getMessage());
    }
  }

  private static String sha256(NativeCall call, int argument) throws NativeFailure {
    var file = localFile(call, argument);
    var sum = reading(file).sha256();
    call.reads(file, sum);
    return sum;
  }

  private static Archive archive(NativeCall call) throws NativeFailure {
    return reading(localFile(call, 0)).archive();
  }

  private static Optional<List<String>> listing(NativeCall call) throws NativeFailure {
    var file = localFile(call, 0);
    return ArchiveListing.of(file, reading(file), call.text(1));
  }

  private static Value matches(NativeCall call) throws NativeFailure {
    var file = localFile(call, 0);
    try {
      var pattern = Pattern.compile(call.text(1));
      return Value.Items.ofTexts(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines()
          .filter(line -> !line.stripLeading().startsWith("#")).flatMap(line -> pattern.matcher(line).results())
          .map(MatchResult::group).toList());
    } catch (IOException | PatternSyntaxException e) {
      throw new NativeFailure("`" + file + "` can't be searched: " + e.getMessage());
    }
  }

  private static Value upload(NativeCall call) throws NativeFailure {
    var file = localFile(call, 1);
    var to = call.text(2);
    var upload = new Upload(file, to + ".part");
    var part = ShellQuote.word(upload.to());
    call.change(RemoteRequest
        .of(call.node(0), "sync " + part + " && mv -f " + part + " " + ShellQuote.word(to), call.duration(3))
        .withUpload(upload), sha256(call, 1));
    return Value.NOTHING;
  }
}
