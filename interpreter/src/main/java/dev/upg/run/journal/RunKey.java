package dev.upg.run.journal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The key of a run, derived slowly from its secrets when it is first needed, or ahead of that. Thread-safe. */
public final class RunKey {
  /** The fact that overrides the number of rounds of a run's slow hashes. */
  public static final String ROUNDS = "hash-rounds";
  /** What OWASP recommends for PBKDF2 with SHA-512. */
  private static final int USUAL_ROUNDS = 210_000;
  private static final String OBTAINED = "obtained";
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final int KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final String secrets;
  private final String salt;
  private final int rounds;
  private final AtomicBoolean isPrepared = new AtomicBoolean();
  private final CompletableFuture<byte[]> keys = new CompletableFuture<>();

  /** @param secrets at least one */
  public RunKey(Set<String> secrets, Optional<Entry.Opened> run) {
    this.secrets = secrets.stream().sorted().map(secret -> secret.length() + ":" + secret)
        .collect(Collectors.joining());
    this.salt = "upg " + run.map(opened -> opened.at() + " " + opened.secrets().orElse("")).orElse("");
    this.rounds = run.map(opened -> opened.facts().get(ROUNDS)).map(Integer::parseInt).orElse(USUAL_ROUNDS);
  }

  /** Whether an entry was written with a key, which a resume is then likely to need. */
  public static boolean isUsedBy(Entry entry) {
    return switch (entry) {
      case Entry.Intent change -> change.request().filter(fingerprint -> fingerprint.contains(".")).isPresent();
      case Entry.Result result -> result.answer() instanceof Answer.Masked;
      case Entry.Look look -> look.answer() instanceof Answer.Masked;
      case Entry.ScopeEntered scope -> scope.saved().filter(Answer.Masked.class::isInstance).isPresent();
      default -> false;
    };
  }

  /** Starts the derivation beside other work. A process that ends doesn't wait for it. */
  public void prepare() {
    if (!isPrepared.getAndSet(true)) {
      keys.completeAsync(this::derive, task -> Thread.ofPlatform().daemon().name("upg-key").start(task));
    }
  }

  /** An answer, and the secrets in it that the run has obtained from responses. Another process must mask those too. */
  public record Content(Answer answer, List<String> secrets) {}

  /** AES-GCM, in Base64. */
  public String encrypt(Content content) {
    var json = (ObjectNode) ValueCodec.write(content.answer());
    content.secrets().forEach(json.putArray(OBTAINED)::add);
    var nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    try {
      var text = cipher(Cipher.ENCRYPT_MODE, nonce)
          .doFinal(EntryCodec.MAPPER.writeValueAsBytes(json));
      return Base64.getEncoder()
          .encodeToString(ByteBuffer.allocate(NONCE_BYTES + text.length).put(nonce).put(text).array());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Empty if it was encrypted with other secrets. */
  public Optional<Content> decrypt(String encrypted) {
    var bytes = Base64.getDecoder().decode(encrypted);
    try {
      var json = EntryCodec.MAPPER
          .readTree(cipher(Cipher.DECRYPT_MODE, bytes).doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES));
      return Optional.of(
          new Content(ValueCodec.readAnswer(json), json.path(OBTAINED).valueStream().map(JsonNode::asString).toList()));
    } catch (GeneralSecurityException | JacksonException e) {
      return Optional.empty();
    }
  }

  /** A hash that nobody can compute without the secrets. */
  public String hash(String text) {
    try {
      var mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(keys(), KEY_BYTES, KEY_BYTES, mac.getAlgorithm()));
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)), 0, NONCE_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, new SecretKeySpec(keys(), 0, KEY_BYTES, "AES"),
        new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
    return cipher;
  }

  /** One for encrypting, then one for hashing. */
  private byte[] keys() {
    prepare();
    return keys.join();
  }

  private byte[] derive() {
    return slowHash("PBKDF2WithHmacSHA512", secrets, salt.getBytes(StandardCharsets.UTF_8), rounds,
        2 * KEY_BYTES * Byte.SIZE);
  }

  /** PBKDF2, with a result of so many bits. */
  public static byte[] slowHash(String algorithm, String secrets, byte[] salt, int rounds, int bits) {
    try {
      return SecretKeyFactory.getInstance(algorithm)
          .generateSecret(new PBEKeySpec(secrets.toCharArray(), salt, rounds, bits)).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
