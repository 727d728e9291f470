package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.eval.NativeCall;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.eval.Searched;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.commons.lang3.StringUtils;

/** Module {@code text}. */
final class TextNatives {
  private TextNatives() {}

  static void addTo(Map<String, NativeFunction> natives) {
    natives.put("text.before", call -> Value.text(StringUtils.substringBefore(call.text(0), call.text(1))));
    natives.put("text.after", call -> Value.text(StringUtils.substringAfter(call.text(0), call.text(1))));
    natives.put("text.trim", call -> Value.text(call.text(0).strip()));
    natives.put("text.lines", call -> Value.Items.ofTexts(call.text(0).lines().toList()));
    natives.put("text.split", call -> Value.Items.ofTexts(split(call.text(0), call.text(1))));
    natives.put("text.words", call -> Value.Items.ofTexts(words(call.text(0))));
    natives.put("text.replace", call -> Value.text(call.text(0).replace(call.text(1), call.text(2))));
    natives.put("text.starts_with", call -> Value.bool(call.text(0).startsWith(call.text(1))));
    natives.put("text.ends_with", call -> Value.bool(call.text(0).endsWith(call.text(1))));
    natives.put("text.find", call -> findAll(call).stream().findFirst().map(Value::text).orElse(Value.NONE));
    natives.put("text.find_all", call -> Value.Items.ofTexts(findAll(call)));
    natives.put("text.upper", call -> Value.text(call.text(0).toUpperCase(Locale.ROOT)));
    natives.put("text.lower", call -> Value.text(call.text(0).toLowerCase(Locale.ROOT)));
    natives.put("text.size", call -> new Value.Int(call.text(0).codePointCount(0, call.text(0).length())));
    natives.put("text.is_empty", call -> Value.bool(call.text(0).isEmpty()));
    natives.put("text.int", TextNatives::integer);
    natives.put("text.float", TextNatives::number);
    natives.put("text.file_name", call -> Value.text(call.text(0).replaceAll("/+$", "").replaceAll("^.*/", "")));
  }

  private static List<String> split(String text, String mark) {
    return mark.isEmpty() ? List.of(text) : List.of(text.split(Pattern.quote(mark), -1));
  }

  static List<String> words(String text) {
    var bare = text.strip();
    return bare.isEmpty() ? List.of() : List.of(bare.split("\\s+"));
  }

  private static List<String> findAll(NativeCall call) throws NativeFailure {
    return findAll(call.text(0), call.text(1));
  }

  static List<String> findAll(String text, String regex) throws NativeFailure {
    try {
      var found = new ArrayList<String>();
      Matcher matcher = Searched.matcher(Searched.pattern(regex, Pattern.MULTILINE), text);
      while (matcher.find()) {
        var part = matcher.groupCount() > 0 ? matcher.group(1) : matcher.group();
        found.add(part == null ? "" : part);
      }
      return found;
    } catch (PatternSyntaxException e) {
      throw new NativeFailure("`" + regex + "` is not a regular expression: " + e.getDescription());
    } catch (StackOverflowError | Searched.TooHard e) {
      throw new NativeFailure("The regular expression `" + regex + "` is too complex for a string this long");
    }
  }

  private static Value number(NativeCall call) throws NativeFailure {
    var text = call.text(0).strip();
    if (!text.matches("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d++)?")
        || !Double.isFinite(Double.parseDouble(text))) {
      throw new NativeFailure("`" + text + "` is not a finite decimal number");
    }
    // Adding zero turns -0 into 0, which it must equal.
    return new Value.Float(Double.parseDouble(text) + 0.0);
  }

  private static Value integer(NativeCall call) throws NativeFailure {
    try {
      return new Value.Int(Long.parseLong(call.text(0).strip()));
    } catch (NumberFormatException e) {
      throw new NativeFailure("`" + call.text(0).strip() + "` is not a whole number");
    }
  }
}
