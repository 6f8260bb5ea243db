package io.davit.test.ending;

import java.util.Map;

/**
 * Something that is there when a run ends.
 *
 * @param group what it is one of: {@code Secret}, or {@code entry of MySql.passwords}
 * @param name tells it from others of the group; another one in each run if it is left to chance
 * @param fields their values as text, by path
 * @param isSecret whether nobody may read the values
 */
public record Item(String group, String name, Map<String, String> fields, boolean isSecret) {

    @Override
    public String toString() {
        return name.isEmpty() ? group : group + " " + name;
    }
}
