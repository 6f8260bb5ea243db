/** {@code davit policy}: checks, scans, replays, tests and exports admission policies. */
@NullMarked
package io.davit.app.policy;

import org.jspecify.annotations.NullMarked;
