package dev.upg.clusters.dolphindb.wire;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import javax.crypto.Cipher;

/** The RSA key that clients encrypt their logins with. */
final class LoginKey {
  private final KeyPair pair = generated();

  private static KeyPair generated() {
    try {
      var generator = KeyPairGenerator.getInstance("RSA");
      // A short key keeps logins fast. The practice password is public and never leaves this machine.
      generator.initialize(1024);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK has no RSA", e);
    }
  }

  String publicPem() {
    var lines = Base64.getMimeEncoder(64, new byte[]{'\n'}).encodeToString(pair.getPublic().getEncoded());
    return "-----BEGIN PUBLIC KEY-----\n" + lines + "\n-----END PUBLIC KEY-----\n";
  }

  String decrypted(String base64) throws Node.Refused {
    try {
      var cipher = Cipher.getInstance("RSA/ECB/PKCS1Padding");
      cipher.init(Cipher.DECRYPT_MODE, pair.getPrivate());
      return new String(cipher.doFinal(Base64.getMimeDecoder().decode(base64)), StandardCharsets.UTF_8);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new Node.Refused("The user name or password is incorrect.");
    }
  }
}
