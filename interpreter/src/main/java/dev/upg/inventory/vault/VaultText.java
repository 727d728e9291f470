package dev.upg.inventory.vault;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A text in the format 1.1 or 1.2 of Ansible Vault (Ansible, "Protecting sensitive data with Ansible vault", "Ansible Vault payload
 * format 1.1 - 1.2"): a header, then in hexadecimal digits a salt, the HMAC of what follows, and that: AES-256 in counter mode.
 *
 * @param id the name that the password had when it was encrypted
 */
public record VaultText(Optional<String> id, byte[] salt, byte[] hmac, byte[] encrypted) {
  public static final String HEADER = "$ANSIBLE_VAULT";

  private static final int ROUNDS = 10_000;
  private static final int KEY_BYTES = 32;
  private static final int COUNTER_BYTES = 16;
  private static final int BLOCK_BYTES = 16;
  private static final String HMAC = "HmacSHA256";

  public static VaultText parse(String text) throws VaultFailure {
    var lines = text.strip().lines().map(String::strip).toList();
    var header = (lines.isEmpty() ? "" : lines.getFirst()).split(";");
    if (!header[0].equals(HEADER) || header.length < 3) {
      throw new VaultFailure("expected a header such as `" + HEADER + ";1.1;AES256`");
    }
    if (!header[2].strip().equals("AES256")) {
      throw new VaultFailure(
          "it is encrypted with `" + header[2].strip() + "`, but only AES256 is supported");
    }
    try {
      var digits = HexFormat.of();
      var body = lines.stream().skip(1).collect(Collectors.joining());
      var parts = new String(digits.parseHex(body), StandardCharsets.US_ASCII).split("\n");
      return new VaultText(header.length > 3 ? Optional.of(header[3].strip()) : Optional.empty(),
          digits.parseHex(parts[0]), digits.parseHex(parts[1]), digits.parseHex(parts[2]));
    } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
      throw new VaultFailure("the encrypted data is corrupt: lines are missing or were changed");
    }
  }

  /** @return empty when it was encrypted with another password */
  Optional<String> open(byte[] password) throws VaultFailure {
    try {
      var keys = keys(password);
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(keys, KEY_BYTES, KEY_BYTES, HMAC));
      if (!MessageDigest.isEqual(mac.doFinal(encrypted), hmac)) {
        return Optional.empty();
      }
      var cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(keys, 0, KEY_BYTES, "AES"),
          new IvParameterSpec(keys, 2 * KEY_BYTES, COUNTER_BYTES));
      return Optional.of(text(cipher.doFinal(encrypted)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a JDK without AES or SHA-256", e);
    }
  }

  /** Without the padding, whose bytes each say how long it is. */
  private static String text(byte[] padded) throws VaultFailure {
    int padding = padded.length == 0 ? 0 : padded[padded.length - 1];
    if (padding < 1 || padding > BLOCK_BYTES || padding > padded.length) {
      throw new VaultFailure("the encrypted data is truncated");
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(padded, 0, padded.length - padding)).toString();
    } catch (CharacterCodingException e) {
      throw new VaultFailure("the decrypted content isn't UTF-8");
    }
  }

  /**
   * PBKDF2 (RFC 8018, 5.2): the keys of cipher and HMAC, then the first counter. By hand, since the JDK takes a password as characters,
   * and a file may hold any bytes.
   */
  private byte[] keys(byte[] password) throws GeneralSecurityException {
    var mac = Mac.getInstance(HMAC);
    mac.init(new SecretKeySpec(password, HMAC));
    var keys = ByteBuffer.allocate(3 * KEY_BYTES);
    for (int block = 1; keys.hasRemaining(); block++) {
      mac.update(salt);
      var round = mac.doFinal(ByteBuffer.allocate(Integer.BYTES).putInt(block).array());
      var sum = round.clone();
      for (int i = 1; i < ROUNDS; i++) {
        round = mac.doFinal(round);
        for (int j = 0; j < sum.length; j++) {
          sum[j] ^= round[j];
        }
      }
      keys.put(sum);
    }
    return keys.array();
  }
}
