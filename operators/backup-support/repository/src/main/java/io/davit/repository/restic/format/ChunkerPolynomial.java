package io.davit.repository.restic.format;

/** Chooses the secret polynomial over GF(2) that determines where restic splits files. */
public final class ChunkerPolynomial {

    private static final int DEGREE = 53;
    private static final long LEADING_BIT = 1L << DEGREE;
    private static final long POLYNOMIAL_X = 2;

    private ChunkerPolynomial() {}

    /** Returns the first irreducible polynomial from a random starting point. */
    public static long fromSeed(long seed) {
        for (long next = seed; ; next += 2) {
            long candidate = (next & (LEADING_BIT - 1)) | LEADING_BIT | 1;
            if (isIrreducible(candidate)) {
                return candidate;
            }
        }
    }

    /** Rabin's test, which for a prime degree n reduces to x^(2^n) = x. */
    private static boolean isIrreducible(long polynomial) {
        long power = POLYNOMIAL_X;
        for (int i = 0; i < DEGREE; i++) {
            power = square(power, polynomial);
        }
        return power == POLYNOMIAL_X;
    }

    private static long square(long value, long modulus) {
        long product = 0;
        for (long bit = LEADING_BIT >> 1; bit != 0; bit >>= 1) {
            product = (product << 1) ^ ((value & bit) == 0 ? 0 : value);
            product ^= (product & LEADING_BIT) == 0 ? 0 : modulus;
        }
        return product;
    }
}
