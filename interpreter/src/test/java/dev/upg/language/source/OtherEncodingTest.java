package dev.upg.language.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

class OtherEncodingTest {
  @ParameterizedTest
  @CsvSource({
      "GB18030,      note: 第一台,            'GB18030: check that `iconv -f GB18030 -t UTF-8 a.yml` prints the text correctly. If not, try BIG5 or WINDOWS-1252.'",
      "BIG5,         note: 第一臺伺服器,      'GB18030: check that `iconv -f GB18030 -t UTF-8 a.yml` prints the text correctly. If not, try BIG5 or WINDOWS-1252.'",
      "windows-1252, note: Köln and São Paulo,'WINDOWS-1252: check that `iconv -f WINDOWS-1252 -t UTF-8 a.yml` prints the text correctly. If not, try GB18030.'",
      "windows-1252, note: 5 € für Größe ß,   'WINDOWS-1252: check that `iconv -f WINDOWS-1252 -t UTF-8 a.yml` prints the text correctly.'"})
  void theEncodingsThatFitAreNamedTheLikeliestFirst(String encoding, String text, String expected) {
    assertEquals("Save it as UTF-8. It may be " + expected,
        OtherEncoding.help("a.yml", text.getBytes(Charset.forName(encoding))));
  }

  @ParameterizedTest
  @CsvSource({"UTF-16,UTF-16", "UTF-16LE,UTF-16LE", "UTF-16BE,UTF-16BE", "x-UTF-16LE-BOM,UTF-16"})
  void utf16SaysWhatItIs(String encoding, String named) {
    assertEquals("The file is UTF-16. Convert it to UTF-8 with `iconv -f " + named + " -t UTF-8 'my hosts.yml'`.",
        OtherEncoding.help("my hosts.yml", "kv-1: 第一台\n".getBytes(Charset.forName(encoding))));
  }

  @Test
  void oneBrokenCharacterIsNoOtherEncoding() {
    var bytes = "note: 第一台, 第二台".getBytes(StandardCharsets.UTF_8);
    bytes[7] = ' ';
    assertEquals("The rest of the file is valid UTF-8, so fix just this character.",
        OtherEncoding.help("a.yml", bytes));
  }
}
