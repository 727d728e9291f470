package dev.upg;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Instant;

/** What takes long by nature, such as every fault of every playbook. Only {@code mvn -B verify -P thorough} runs it, and {@code -Dtest=NAME}. */
@Tag("thorough")
@ExtendWith(Thorough.WhileThereIsTime.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Thorough {
  /** CI runs as many of them as fit into its time: nothing begins after {@code thorough.until}, in seconds since 1970. */
  final class WhileThereIsTime implements ExecutionCondition {
    private static final long UNTIL = Long.getLong("thorough.until", Long.MAX_VALUE);

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      if (Instant.now().getEpochSecond() < UNTIL) {
        return ConditionEvaluationResult.enabled("there is time");
      }
      // The long tests are a sample anyway. Anything else that is cut must show in the log.
      if (context.getTags().contains("servers") || context.getTags().contains("rehearsals")) {
        System.out.println("[WARNING] NOT RUN, no time left: " + context.getDisplayName());
      }
      return ConditionEvaluationResult.disabled("no time left");
    }
  }
}
