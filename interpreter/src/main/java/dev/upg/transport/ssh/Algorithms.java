package dev.upg.transport.ssh;

import com.hierynomus.sshj.key.KeyAlgorithm;
import com.hierynomus.sshj.key.KeyAlgorithms;
import com.hierynomus.sshj.transport.cipher.BlockCiphers;
import com.hierynomus.sshj.transport.cipher.ChachaPolyCiphers;
import com.hierynomus.sshj.transport.cipher.GcmCiphers;
import com.hierynomus.sshj.transport.kex.DHGroups;
import com.hierynomus.sshj.transport.kex.ExtInfoClientFactory;
import com.hierynomus.sshj.transport.mac.Macs;
import com.hierynomus.sshj.userauth.keyprovider.OpenSSHKeyV1KeyFile;
import java.util.ArrayList;
import java.util.List;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.LoggerFactory;
import net.schmizz.sshj.transport.cipher.Cipher;
import net.schmizz.sshj.transport.compression.NoneCompression;
import net.schmizz.sshj.transport.kex.Curve25519SHA256;
import net.schmizz.sshj.transport.kex.DHGexSHA256;
import net.schmizz.sshj.transport.kex.ECDHNistP;
import net.schmizz.sshj.transport.kex.KeyExchange;
import net.schmizz.sshj.transport.mac.MAC;
import net.schmizz.sshj.transport.random.JCERandom;
import net.schmizz.sshj.transport.random.SingletonRandomFactory;
import net.schmizz.sshj.userauth.keyprovider.OpenSSHKeyFile;
import net.schmizz.sshj.userauth.keyprovider.PKCS8KeyFile;

/** What upg offers to servers: what OpenSSH still offers by itself, as far as sshj has it on the JDK alone. Neither SHA-1 signatures, nor CBC, nor MD5. */
final class Algorithms {
  private Algorithms() {}

  /** Not changed after this; connections share it. */
  static Config config(CryptoPolicy policy) {
    var config = new ConfigImpl();
    config.setLoggerFactory(LoggerFactory.DEFAULT);
    config.setVersion("upg");
    config.setRandomFactory(new SingletonRandomFactory(new JCERandom.Factory()));
    var exchanges = new ArrayList<>(named(policy.keyExchanges(), KEY_EXCHANGES));
    exchanges.add(new ExtInfoClientFactory());
    config.setKeyExchangeFactories(exchanges);
    config.setKeyAlgorithms(named(policy.hostKeys(), HOST_KEYS));
    config.setCipherFactories(named(policy.ciphers(), CIPHERS));
    config.setMACFactories(named(policy.macs(), MACS));
    config.setCompressionFactories(List.of(new NoneCompression.Factory()));
    config.setFileKeyProviderFactories(
        List.of(new OpenSSHKeyV1KeyFile.Factory(), new PKCS8KeyFile.Factory(), new OpenSSHKeyFile.Factory()));
    config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
    return config;
  }

  private static <T> List<Factory.Named<T>> named(List<String> names, List<Factory.Named<T>> all) {
    return names.stream().map(name -> Factory.Named.Util.get(all, name)).toList();
  }

  static final List<Factory.Named<KeyExchange>> KEY_EXCHANGES = List.of(new Curve25519SHA256.Factory(),
      new Curve25519SHA256.FactoryLibSsh(), new ECDHNistP.Factory256(), new ECDHNistP.Factory384(),
      new ECDHNistP.Factory521(), new DHGexSHA256.Factory(), DHGroups.Group16SHA512(), DHGroups.Group18SHA512(),
      DHGroups.Group14SHA256());
  /** AES-GCM is first, because the launcher lets Java run it on the processor's own instructions. */
  static final List<Factory.Named<Cipher>> CIPHERS = List.of(GcmCiphers.AES128GCM(), GcmCiphers.AES256GCM(),
      ChachaPolyCiphers.CHACHA_POLY_OPENSSH(), BlockCiphers.AES128CTR(), BlockCiphers.AES192CTR(),
      BlockCiphers.AES256CTR());
  static final List<Factory.Named<MAC>> MACS = List.of(Macs.HMACSHA2256Etm(), Macs.HMACSHA2512Etm(),
      Macs.HMACSHA1Etm(), Macs.HMACSHA2256(), Macs.HMACSHA2512(), Macs.HMACSHA1());
  static final List<Factory.Named<KeyAlgorithm>> HOST_KEYS = List.of(KeyAlgorithms.EdDSA25519(),
      KeyAlgorithms.ECDSASHANistp256(), KeyAlgorithms.ECDSASHANistp384(), KeyAlgorithms.ECDSASHANistp521(),
      KeyAlgorithms.RSASHA512(), KeyAlgorithms.RSASHA256());

  /** For signing with a key file. */
  static KeyAlgorithm signing(String algorithm) {
    return HOST_KEYS.stream().filter(known -> known.getName().equals(algorithm)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no key algorithm " + algorithm)).create();
  }
}
