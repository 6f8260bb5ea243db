package io.davit.operator.runtime.controller;

import java.util.stream.Stream;

/** A bean that contributes {@link Controller}s that are not beans themselves. */
@FunctionalInterface
public interface ControllerSource {

    Stream<Controller> controllers();
}
