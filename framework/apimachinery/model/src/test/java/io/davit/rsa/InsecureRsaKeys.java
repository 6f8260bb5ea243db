package io.davit.rsa;

import static java.math.BigInteger.ONE;
import static java.security.spec.RSAKeyGenParameterSpec.F4;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.Extension;

/**
 * Makes a test JVM combine its 2048-bit RSA keys from known primes. Searching for primes takes a second per key, which
 * would be a third of some modules' test time. The root POM registers this extension; child processes generate real keys.
 */
public final class InsecureRsaKeys implements Extension {

    // The offsets of the first primes above 7 and 6 times 2^1021. Their pairs give 256 different keys.
    private static final int[] P_OFFSETS = {
        309, 1487, 2295, 2517, 3309, 5703, 6687, 8037, 9315, 9363, 9647, 10767, 10797, 11079, 11355, 11397
    };
    private static final int[] Q_OFFSETS = {
        1037, 1697, 1937, 2087, 2197, 3031, 3727, 5111, 5209, 8329, 8401, 9661, 10421, 10519, 11789, 12409
    };

    private static final AtomicInteger GENERATED_COUNT = new AtomicInteger();

    static {
        Provider provider = new Provider("InsecureRsaKeys", "1", "Predictable RSA keys for tests") {};
        provider.put("KeyPairGenerator.RSA", Generator.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    /** Rejects other key sizes, for which the JDK then uses its own generator. */
    public static final class Generator extends KeyPairGeneratorSpi {

        @Override
        public void initialize(int bits, SecureRandom random) {
            if (bits != 2048) {
                throw new InvalidParameterException("only 2048 bits are supported");
            }
        }

        @Override
        public void initialize(AlgorithmParameterSpec parameters, SecureRandom random) {
            initialize(((RSAKeyGenParameterSpec) parameters).getKeysize(), random);
        }

        @Override
        public KeyPair generateKeyPair() {
            int number = GENERATED_COUNT.getAndIncrement();
            BigInteger p =
                    BigInteger.valueOf(7).shiftLeft(1021).add(BigInteger.valueOf(P_OFFSETS[number % P_OFFSETS.length]));
            BigInteger q = BigInteger.valueOf(6)
                    .shiftLeft(1021)
                    .add(BigInteger.valueOf(Q_OFFSETS[number / P_OFFSETS.length % Q_OFFSETS.length]));
            BigInteger n = p.multiply(q);
            BigInteger d = F4.modInverse(p.subtract(ONE).multiply(q.subtract(ONE)));
            try {
                KeyFactory factory = KeyFactory.getInstance("RSA");
                return new KeyPair(
                        factory.generatePublic(new RSAPublicKeySpec(n, F4)),
                        factory.generatePrivate(new RSAPrivateCrtKeySpec(
                                n, F4, d, p, q, d.mod(p.subtract(ONE)), d.mod(q.subtract(ONE)), q.modInverse(p))));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
