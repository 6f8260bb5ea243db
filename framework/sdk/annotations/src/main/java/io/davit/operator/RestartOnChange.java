package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a Secret or ConfigMap parameter of a {@link Desired} method whose pods must restart when the data changes. The
 * pod template of each Deployment, StatefulSet, DaemonSet or Job that the method returns gets a checksum in the
 * annotation {@code <operator>/checksum}. So does a Pod that has a {@link BeforeDisruption} method.
 *
 * <p>The parameter may be an {@code Optional} or a {@code List}. A Secret's checksum is salted with its UID, so a
 * Secret that is deleted and recreated also restarts the pods.
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface RestartOnChange {}
