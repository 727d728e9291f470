package dev.upg.run.store.postgres;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The libpq parameters that upg supports, with their environment variables (PostgreSQL 15 manual, 34.1.2 and 34.15). */
enum Parameter {
  HOST("PGHOST"), HOSTADDR("PGHOSTADDR"), PORT("PGPORT"), DBNAME("PGDATABASE"), USER("PGUSER"), PASSWORD(
      "PGPASSWORD"), PASSFILE("PGPASSFILE"), CONNECT_TIMEOUT("PGCONNECT_TIMEOUT"), OPTIONS(
          "PGOPTIONS"), APPLICATION_NAME("PGAPPNAME"), TARGET_SESSION_ATTRS("PGTARGETSESSIONATTRS", "any", "read-write",
              "primary"), CHANNEL_BINDING("PGCHANNELBINDING", "disable", "prefer",
                  "require"), GSSENCMODE("PGGSSENCMODE", "disable"), SSLMODE("PGSSLMODE", "disable", "allow", "prefer",
                      "require", "verify-ca", "verify-full"), SSLROOTCERT("PGSSLROOTCERT"), SSLCRL("PGSSLCRL"), SSLCERT(
                          "PGSSLCERT"), SSLKEY("PGSSLKEY"), SSLPASSWORD(
                              ""), SSL_MIN_PROTOCOL_VERSION("PGSSLMINPROTOCOLVERSION", "TLSv1.2", "TLSv1.3");

  /** The other variables of libpq 18 that decide where or how securely it connects. */
  static final List<String> UNSUPPORTED_VARIABLES = List.of("PGSERVICE", "PGREQUIRESSL", "PGREQUIREAUTH",
      "PGREQUIREPEER",
      "PGSSLNEGOTIATION", "PGSSLCERTMODE", "PGSSLCRLDIR", "PGSSLSNI", "PGSSLCOMPRESSION", "PGSSLMAXPROTOCOLVERSION",
      "PGMINPROTOCOLVERSION",
      "PGMAXPROTOCOLVERSION", "PGKRBSRVNAME", "PGGSSLIB", "PGGSSDELEGATION", "PGLOADBALANCEHOSTS");

  /** Empty if there is none. */
  final String variable;
  /** Empty if any value is allowed. */
  final List<String> choices;

  Parameter(String variable, String... choices) {
    this.variable = variable;
    this.choices = List.of(choices);
  }

  static Optional<Parameter> named(String name) {
    return Arrays.stream(values()).filter(parameter -> parameter.toString().equals(name)).findFirst();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
