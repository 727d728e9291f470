package dev.upg.run.store;

import dev.upg.run.journal.RunFiles;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A part of one of a run's files. A file is its chunks in the order of their numbers. */
record Chunk(String file, long number, byte[] data) {
  boolean isJournal() {
    return file.equals(RunFiles.JOURNAL);
  }

  /** Encodes chunks as one line of text. */
  static String pack(List<Chunk> chunks) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(new GZIPOutputStream(bytes))) {
      for (var chunk : chunks) {
        out.writeUTF(chunk.file);
        out.writeLong(chunk.number);
        out.writeInt(chunk.data.length);
        out.write(chunk.data);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /** Returns no chunks if the text is damaged. */
  static List<Chunk> unpack(String text) {
    try (var packed = new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
      var in = new DataInputStream(new ByteArrayInputStream(packed.readAllBytes()));
      var chunks = new ArrayList<Chunk>();
      while (in.available() > 0) {
        chunks.add(new Chunk(in.readUTF(), in.readLong(), in.readNBytes(in.readInt())));
      }
      return chunks;
    } catch (IOException | IllegalArgumentException damaged) {
      return List.of();
    }
  }
}
