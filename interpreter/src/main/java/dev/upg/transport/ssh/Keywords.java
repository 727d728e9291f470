package dev.upg.transport.ssh;

import dev.upg.transport.host.SshArguments;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The keywords of ssh_config(5) that the built-in client can handle, in lower case. Every other one needs the system's {@code ssh}. */
final class Keywords {
  static final Set<String> IMPLEMENTED = words("""
      hostname user port proxyjump proxycommand canonicalizehostname
      identityfile identitiesonly identityagent
      userknownhostsfile globalknownhostsfile stricthostkeychecking hostkeyalias
      connecttimeout serveraliveinterval serveralivecountmax
      ciphers macs kexalgorithms hostkeyalgorithms pubkeyacceptedalgorithms requiredrsasize""");

  /** Terminals, forwarding and connection sharing, which upg uses with neither client. */
  private static final Set<String> INTERACTIVE = words("""
      requesttty sessiontype stdinnull forkafterauthentication remotecommand localcommand permitlocalcommand
      escapechar enableescapecommandline obscurekeystroketiming controlmaster controlpath controlpersist
      forwardagent forwardx11 forwardx11timeout forwardx11trusted xauthlocation localforward remoteforward
      dynamicforward clearallforwardings exitonforwardfailure gatewayports permitremoteopen streamlocalbindmask
      streamlocalbindunlink tunnel tunneldevice""");

  /** Output, prompts, tuning, housekeeping, and what OpenSSH itself no longer reads. */
  private static final Set<String> INCIDENTAL = words("""
      loglevel logverbose syslogfacility fingerprinthash visualhostkey warnweakcrypto versionaddendum batchmode
      compression ipqos tcpkeepalive addkeystoagent usekeychain hashknownhosts updatehostkeys
      protocol cipher compressionlevel useroaming useprivilegedport rsaauthentication rhostsrsaauthentication""");

  /** These only restrict or adjust something that the built-in client never does. */
  private static final Set<String> DEPENDENT = words("""
      passwordauthentication numberofpasswordprompts kbdinteractiveauthentication challengeresponseauthentication
      kbdinteractivedevices gssapidelegatecredentials gssapikexalgorithms gssapirenewalforcesrekey gssapitrustdns
      hostbasedacceptedalgorithms hostbasedkeytypes enablesshkeysign casignaturealgorithms canonicalizemaxdots
      ignoreunknown tag""");

  /** Harmless with the one value that describes what the built-in client does. */
  private static final Set<String> DEFAULTS = Set.of("addressfamily any", "canonicaldomains none",
      "canonicalizefallbacklocal yes", "canonicalizepermittedcnames none", "channeltimeout none", "checkhostip no",
      "connectionattempts 1", "gssapiauthentication no", "gssapikeyexchange no", "hostbasedauthentication no",
      "knownhostscommand none", "nohostauthenticationforlocalhost no", "pkcs11provider none",
      "preferredauthentications publickey", "proxyusefdpass no", "pubkeyauthentication yes", "rekeylimit 0 0",
      "securitykeyprovider internal", "verifyhostkeydns no");

  private static final Map<String, String> RENAMED = Map.of("pubkeyacceptedkeytypes", "pubkeyacceptedalgorithms",
      "rsaminsize", "requiredrsasize");

  private Keywords() {}

  /** The current name of a keyword, in lower case. */
  static String canonical(String keyword) {
    var lower = keyword.toLowerCase(Locale.ROOT);
    return RENAMED.getOrDefault(lower, lower);
  }

  /**
   * Whether skipping the line changes neither where, as whom and with what values a command runs, nor which hosts are trusted.
   *
   * @param isSystem whether it is in the system-wide configuration, where Debian and RHEL enable GSSAPI for everybody
   */
  static boolean isHarmless(ConfigLine line, boolean isSystem) {
    var keyword = line.keyword();
    if (keyword.equals("sendenv")) {
      return line.arguments().stream().allMatch(name -> name.startsWith("-") || SshArguments.isTerminalVariable(name));
    }
    var value = String.join(" ", line.arguments()).toLowerCase(Locale.ROOT);
    return INTERACTIVE.contains(keyword) || INCIDENTAL.contains(keyword) || DEPENDENT.contains(keyword)
        || DEFAULTS.contains(keyword + " " + value.replace("true", "yes").replace("false", "no"))
        || (isSystem && keyword.equals("gssapiauthentication"));
  }

  private static Set<String> words(String text) {
    return Set.of(text.split("\\s+"));
  }
}
