package dev.upg.run.store.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * A libpq connection URI (PostgreSQL 15 manual, 34.1.1.2). Errors don't quote it, because any part of a malformed URL may be a password.
 */
final class ConnectionUrl {
  private static final Pattern URL = Pattern.compile(
      "(?<scheme>postgres(?:ql)?://)(?:(?<user>[^:@/?]*)(?::(?!\\d+\\?)(?<password>[^@/]*))?@)?"
          + "(?<hosts>[^/?@]*)(?<path>/[^?@]*)?(?:\\?(?<query>[^@]*))?");
  private static final Pattern HOST = Pattern.compile("(?:\\[(?<ipv6>[^]]+)]|(?<name>[^:\\[]*))(?::(?<port>\\d*))?");
  private static final Set<String> SECRET = Set.of("password", "sslpassword");

  private final Map<String, String> parameters = new LinkedHashMap<>();
  private final List<String> secrets = new ArrayList<>();
  private final String printable;

  ConnectionUrl(String text) throws PostgresException {
    // A value from a CI secret or a file often ends with a newline.
    var url = URL.matcher(text.strip());
    if (!url.matches()) {
      throw invalid(text.strip().matches("(?s)postgres(ql)?://.*")
          ? "it has an unescaped `@`, `/` or `?`"
          : "it must start with postgresql://");
    }
    var path = Objects.toString(url.group("path"), "");
    putIfGiven("user", url.group("user"));
    putIfGiven("password", url.group("password"));
    putIfGiven("dbname", path.replaceFirst("/", ""));
    readHosts(url.group("hosts"));
    var login = parameters.containsKey("user") ? url.group("user") + "@" : "";
    printable = url.group("scheme") + login + url.group("hosts") + path
        + readQuery(Objects.toString(url.group("query"), ""));
  }

  /** The decoded values, by libpq's parameter names. */
  Map<String, String> parameters() {
    return parameters;
  }

  /** The passwords, both as typed and decoded. */
  List<String> secrets() {
    return secrets;
  }

  @Override
  public String toString() {
    return printable;
  }

  private void readHosts(String list) throws PostgresException {
    var hosts = new StringJoiner(",");
    var ports = new StringJoiner(",");
    for (var item : list.split(",", -1)) {
      var host = HOST.matcher(item);
      if (!host.matches()) {
        throw invalid("expected HOST, HOST:PORT or [IPV6]:PORT, with a number as the port");
      }
      hosts.add(Objects.toString(host.group("ipv6"), host.group("name")));
      ports.add(Objects.toString(host.group("port"), ""));
    }
    putIfGiven("host", hosts.toString());
    putIfGiven("port", ports.toString());
  }

  /** Returns the query without its passwords. */
  private String readQuery(String query) throws PostgresException {
    var shown = new StringJoiner("&", "?", "").setEmptyValue("");
    var previous = "";
    for (var item : query.isEmpty() ? new String[0] : query.split("&")) {
      var pair = (item.equals("ssl=true") ? "sslmode=require" : item).split("=", -1);
      if (pair.length != 2) {
        throw invalid("each parameter must be NAME=VALUE");
      }
      var name = decode(pair[0]);
      if (SECRET.contains(previous) && Parameter.named(name).isEmpty()) {
        throw invalid("the parameter after `" + previous + "` is not supported");
      }
      put(name, pair[1]);
      if (!SECRET.contains(name)) {
        shown.add(item);
      }
      previous = name;
    }
    return shown.toString();
  }

  private void putIfGiven(String name, String encoded) throws PostgresException {
    if (encoded != null && !encoded.isEmpty()) {
      put(name, encoded);
    }
  }

  private void put(String name, String encoded) throws PostgresException {
    parameters.put(name, decode(encoded));
    if (SECRET.contains(name)) {
      secrets.addAll(List.of(encoded, parameters.get(name)));
    }
  }

  private static String decode(String text) throws PostgresException {
    if (Pattern.compile("%(?!\\p{XDigit}{2})|%00").matcher(text).find()) {
      throw invalid("`%` must be followed by two hexadecimal digits, other than 00");
    }
    return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
  }

  private static PostgresException invalid(String reason) {
    return new PostgresException("Invalid PostgreSQL URL: " + reason,
        "Use postgresql://USER@HOST:PORT/DATABASE?NAME=VALUE, and percent-encode special characters in its parts (%40 for @). "
            + "A password in PGPASSWORD needs no encoding.");
  }
}
