package dev.upg.run.bind;

import dev.upg.inventory.Numeral;
import dev.upg.inventory.Unevaluated;
import dev.upg.inventory.Values;
import dev.upg.inventory.Vaulted;
import dev.upg.inventory.vault.VaultFailure;
import dev.upg.language.type.Type;
import dev.upg.language.value.Quantities;
import dev.upg.language.value.Value;
import dev.upg.language.value.Version;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.lang3.math.NumberUtils;

/** Makes a value of a declared type from what an inventory or a command line says. */
final class TypedValue {
  /** Why it isn't a value of the type: {@code a number with a unit is wanted, like 30s or 5m}. */
  static class NotOfType extends Exception {
    NotOfType(String message) {
      super(message);
    }
  }

  /** It may be one; who knows the password could tell. */
  static final class Closed extends NotOfType {
    Closed(String message) {
      super(message);
    }
  }

  private static final int SHORTEST_SECRET = 4;

  private TypedValue() {}

  /** @param given String, Boolean, Long, Double, List, Map or {@link Vaulted}; empty for null */
  static Value of(Optional<Object> given, Type type) throws NotOfType {
    if (given.isEmpty()) {
      if (type instanceof Type.OptionalOf) {
        return Value.NONE;
      }
      throw new NotOfType("expected a `" + type + "`, found no value");
    }
    return of(given.get(), type);
  }

  static Value of(Object given, Type type) throws NotOfType {
    if (given instanceof Unevaluated unevaluated) {
      throw new NotOfType(unevaluated.why());
    }
    if (given instanceof Numeral numeral && (type == Type.Simple.INT || type == Type.Simple.FLOAT
        || type instanceof Type.Literals(var words) && !words.contains(numeral.text()))) {
      return of(numeral.value(), type);
    }
    if (given instanceof Vaulted vaulted && !(type instanceof Type.OptionalOf)) {
      return secret(vaulted, type);
    }
    return switch (type) {
      case Type.OptionalOf(var item) -> given.equals("none") ? Value.NONE : of(given, item);
      case Type.Simple simple -> simple(given, simple);
      case Type.Literals(var words) -> {
        if (!words.contains(given.toString())) {
          throw new NotOfType("expected one of " + type);
        }
        yield Value.text(given.toString());
      }
      case Type.ListOf(var item) -> list(given, item);
      case Type.MapOf(var key, var value) -> map(given, key, value, type);
      default -> throw unsettable(type);
    };
  }

  /** What was encrypted stays secret, so nothing else can be made of it. */
  private static Value secret(Vaulted vaulted, Type type) throws NotOfType {
    if (type != Type.Simple.SECRET) {
      throw new NotOfType("it is encrypted with Ansible Vault: declare it as `secret`, or store it in plain text");
    }
    try {
      return new Value.Secret(hideable(plain(vaulted.open())));
    } catch (VaultFailure e) {
      throw new Closed(e.getMessage());
    }
  }

  private static NotOfType unsettable(Type type) {
    return new NotOfType("a `" + type + "` can't be set from the inventory or the command line");
  }

  private static Value simple(Object given, Type.Simple type) throws NotOfType {
    var text = given.toString();
    return switch (type) {
      case BOOL -> Value.bool(Values.truth(given).orElseThrow(() -> new NotOfType("expected `true` or `false`")));
      case INT -> new Value.Int(integer(text));
      case FLOAT -> new Value.Float(number(text));
      case STRING, PATH -> Value.text(plain(given));
      case SECRET -> new Value.Secret(hideable(plain(given)));
      case DURATION -> new Value.Time(Quantities.duration(text)
          .orElseThrow(() -> new NotOfType("expected a number with a unit, like 30s, 5m or 1h30m")));
      case SIZE -> new Value.Size(Quantities.size(text)
          .orElseThrow(() -> new NotOfType("expected a number with a unit, like 512MiB or 2GB")));
      case PERCENT -> new Value.Percent(percent(text));
      case VERSION -> {
        try {
          // A template or an export has lost the spelling.
          if (given instanceof Double) {
            throw new NotOfType(
                "this has become a number, in which 2.10 and 2.1 are the same: quote it where it is defined");
          }
          yield new Value.VersionNumber(Version.parse(text));
        } catch (IllegalArgumentException e) {
          throw new NotOfType(e.getMessage());
        }
      }
      case STRING_OR_SECRET, JSON, COMMAND_RESULT, NOTHING, NONE, UNKNOWN, NEVER -> throw unsettable(type);
    };
  }

  private static String plain(Object given) throws NotOfType {
    if (given instanceof List || given instanceof Map) {
      throw new NotOfType("expected a string, found a " + (given instanceof List ? "list" : "map"));
    }
    return given.toString();
  }

  /** What upg could hide only by making every output unreadable isn't taken; no secret at all is. */
  private static String hideable(String secret) throws NotOfType {
    if (!secret.isEmpty() && secret.length() < SHORTEST_SECRET) {
      throw new NotOfType("a secret must be empty or at least " + SHORTEST_SECRET
          + " characters long: a shorter one can't be masked in command output");
    }
    return secret;
  }

  private static long integer(String text) throws NotOfType {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new NotOfType("expected an integer");
    }
  }

  private static double number(String text) throws NotOfType {
    double number = NumberUtils.toDouble(text, Double.NaN);
    if (!Double.isFinite(number)) {
      throw new NotOfType("expected a number");
    }
    return number;
  }

  private static BigDecimal percent(String text) throws NotOfType {
    if (!text.matches("\\d{1,9}(\\.\\d{1,9})?%")) {
      throw new NotOfType("expected a number with a percent sign, like 25%");
    }
    return new BigDecimal(text.substring(0, text.length() - 1));
  }

  private static Value list(Object given, Type item) throws NotOfType {
    if (given instanceof Map) {
      throw new NotOfType("expected a list, found a map");
    }
    List<?> parts = given instanceof List<?> list ? list : WrittenList.items(given.toString());
    var values = new ArrayList<Value>();
    for (var part : parts) {
      try {
        values.add(of(Optional.ofNullable(part).map(Object.class::cast), item));
      } catch (NotOfType e) {
        var where = "item " + (values.size() + 1) + ": " + e.getMessage();
        throw e instanceof Closed ? new Closed(where) : new NotOfType(where);
      }
    }
    return new Value.Items(values);
  }

  private static Value map(Object given, Type key, Type value, Type type) throws NotOfType {
    if (!(given instanceof Map<?, ?> map)) {
      throw new NotOfType("expected a `" + type + "`, as YAML or JSON in a file");
    }
    var entries = new LinkedHashMap<Value, Value>();
    for (var entry : map.entrySet()) {
      entries.put(of(entry.getKey().toString(), key), of(Optional.ofNullable(entry.getValue()), value));
    }
    return new Value.Entries(entries);
  }
}
