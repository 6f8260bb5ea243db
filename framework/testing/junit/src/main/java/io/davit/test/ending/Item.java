package io.davit.test.ending;

import java.util.Map;

/**
 * One element of a run's final state.
 *
 * @param group its category, such as {@code Secret} or {@code entry of MySql.passwords}
 * @param name identifies it within the group, and may be random
 * @param fields its values as strings, by path
 * @param isSecret whether the values must be hidden in messages
 */
public record Item(String group, String name, Map<String, String> fields, boolean isSecret) {

    @Override
    public String toString() {
        return name.isEmpty() ? group : group + " " + name;
    }
}
