package io.davit.model.name;

import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/** Generates names with a five-character random suffix, for {@code generateName}. */
public final class GeneratedName {

    /** Has no vowels, so that suffixes cannot spell words. */
    private static final String SUFFIX_ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

    private static final int SUFFIX_LENGTH = 5;
    private static final int MAX_PREFIX_LENGTH = 63 - SUFFIX_LENGTH;
    private static final RandomGenerator RANDOM = new SecureRandom();

    private GeneratedName() {}

    /** Appends a random suffix, truncating the prefix so that the name fits into a label value. */
    public static String from(String prefix) {
        return from(prefix, RANDOM);
    }

    /** Like {@link #from(String)}, with the caller's random generator. */
    public static String from(String prefix, RandomGenerator random) {
        StringBuilder name = new StringBuilder(
                prefix.length() > MAX_PREFIX_LENGTH ? prefix.substring(0, MAX_PREFIX_LENGTH) : prefix);
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            name.append(SUFFIX_ALPHABET.charAt(random.nextInt(SUFFIX_ALPHABET.length())));
        }
        return name.toString();
    }
}
