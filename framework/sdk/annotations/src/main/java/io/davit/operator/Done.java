package io.davit.operator;

/**
 * The result of a {@code void} {@link External} or {@link Task} method. A method that takes it, in a parameter named
 * after that method, waits until that method has succeeded.
 */
public enum Done {
    INSTANCE
}
