package io.davit.test.ending;

import java.util.List;

/**
 * A step that can lose data without showing in the final state.
 *
 * <p>Only such steps are counted, because comparing all writes would reject every correct retry.
 *
 * @param group the kind, or the field of a fake, as in {@link Item}
 * @param path the affected field, or empty for the whole item
 * @param effect such as {@code was replaced}
 * @param onlyIfRandom whether it is harmless for a value that every run computes alike
 */
public record DestructiveStep(String group, String name, String path, String effect, boolean onlyIfRandom) {

    /** Returns whether it affects one of these kinds or fields of fakes, or lies within one of these paths. */
    public boolean isExempt(List<String> disposable, List<String> ignoredPaths) {
        return disposable.contains(group.replace(OutsideWorld.ENTRY_PREFIX, ""))
                || ignoredPaths.stream().anyMatch(ignored -> Ending.isWithinPath(path, "." + ignored));
    }

    /** Compares without names, which may be generated. */
    boolean isEquivalentTo(DestructiveStep other) {
        return group.equals(other.group) && path.equals(other.path) && effect.equals(other.effect);
    }

    /** Never includes a value, which may be secret. */
    @Override
    public String toString() {
        return group + " " + name + (path.isEmpty() ? "" : " " + path) + " " + effect;
    }
}
