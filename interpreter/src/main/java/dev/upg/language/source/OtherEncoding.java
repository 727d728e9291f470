package dev.upg.language.source;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which encoding a file may have that isn't UTF-8, and how to convert it. Bytes often fit several encodings, and a wrong conversion
 * works as well and leaves other characters: so a person is asked to look at the text first.
 */
public final class OtherEncoding {
  private static final String WESTERN = "WINDOWS-1252";
  private static final List<String> CHINESE_FIRST = List.of("GB18030", "BIG5", WESTERN);
  private static final List<String> WESTERN_FIRST = List.of(WESTERN, "GB18030");
  private static final Pattern BEYOND_ASCII = Pattern.compile("\\P{ASCII}+");

  /** Fewer bytes say nothing about where the zeros are. */
  private static final int LEAST = 8;

  private OtherEncoding() {}

  /** What to do about a file with these bytes. */
  public static String help(String file, byte[] bytes) {
    var wide = utf16(bytes);
    if (wide.isPresent()) {
      return "The file is UTF-16. Convert it to UTF-8 with " + conversion(wide.get(), file) + ".";
    }
    if (isMostlyUtf8(bytes)) {
      return "The rest of the file is valid UTF-8, so fix just this character.";
    }
    var fitting = (hasPairs(bytes) ? CHINESE_FIRST : WESTERN_FIRST).stream()
        .filter(name -> isText(bytes, Charset.forName(name))).toList();
    if (fitting.isEmpty()) {
      return "Save it as UTF-8, or check whether this is a text file.";
    }
    var others = fitting.stream().skip(1).collect(Collectors.joining(" or "));
    return "Save it as UTF-8. It may be " + fitting.getFirst() + ": check that " + conversion(fitting.getFirst(), file)
        + " prints the text correctly" + (others.isEmpty() ? "." : ". If not, try " + others + ".");
  }

  /** By the mark at the beginning; without one, every second byte of plain letters is zero. */
  public static Optional<String> utf16(byte[] bytes) {
    if (bytes.length < 2 || bytes.length % 2 != 0) {
      return Optional.empty();
    }
    int mark = (bytes[0] & 0xFF) << 8 | bytes[1] & 0xFF;
    if (mark == 0xFEFF || mark == 0xFFFE) {
      return Optional.of("UTF-16");
    }
    if (bytes.length < LEAST) {
      return Optional.empty();
    }
    int[] zeros = new int[2];
    for (int i = 0; i < bytes.length; i++) {
      zeros[i % 2] += bytes[i] == 0 ? 1 : 0;
    }
    if (Math.max(zeros[0], zeros[1]) <= bytes.length / 8 + 4 * Math.min(zeros[0], zeros[1])) {
      return Optional.empty();
    }
    return Optional.of(zeros[1] > zeros[0] ? "UTF-16LE" : "UTF-16BE");
  }

  /** A text that was cut or edited as bytes: by far most of its characters are right. */
  private static boolean isMostlyUtf8(byte[] bytes) {
    var text = new String(bytes, StandardCharsets.UTF_8);
    long wrong = text.chars().filter(sign -> sign == '\uFFFD').count();
    return text.chars().filter(sign -> sign > 0x7F).count() > 2 * wrong;
  }

  /** Chinese characters have two bytes, mostly both beyond ASCII; in Western texts such bytes stand alone between letters. */
  private static boolean hasPairs(byte[] bytes) {
    var runs = BEYOND_ASCII.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).results()
        .collect(Collectors.partitioningBy(run -> run.end() - run.start() > 1, Collectors.counting()));
    return runs.get(true) >= runs.get(false);
  }

  private static boolean isText(byte[] bytes, Charset encoding) {
    try {
      return encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).chars().noneMatch(sign -> sign == 0);
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  private static String conversion(String encoding, String file) {
    var word = file.matches("[A-Za-z0-9_./@%+=:,-]+") ? file : "'" + file.replace("'", "'\\''") + "'";
    return "`iconv -f " + encoding + " -t UTF-8 " + word + "`";
  }
}
