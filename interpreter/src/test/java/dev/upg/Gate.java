package dev.upg;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Too slow for the regular build, but every commit must pass it: {@code .ci/run} runs it, also inside a {@link Thorough} class. */
@Tag("gate")
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Gate {}
