package io.davit.apiserver.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEProcessor;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import io.davit.cel.Budget;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Authenticates the tokens of one issuer, as configured by an entry of {@code jwt}. */
final class JwtAuthenticator {

    /** Only asymmetric algorithms: with a shared secret, anyone who can verify tokens could forge them. */
    private static final Set<JWSAlgorithm> SUPPORTED_ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512);

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
    private static final Pattern EMAIL_CLAIM_PATTERN =
            Pattern.compile("claims\\s*(\\.\\s*\\??\\s*email(?![A-Za-z0-9_])|\\[\\s*\\??\\s*['\"]email['\"]\\s*])");
    private static final Pattern EMAIL_VERIFIED_PATTERN = Pattern.compile(
            "claims\\s*(\\.\\s*\\??\\s*email_verified(?![A-Za-z0-9_])|\\[\\s*\\??\\s*['\"]email_verified['\"]\\s*])");

    private final Issuer issuer;
    private final List<JwtValidationRule> claimRules;
    private final UserMapping userMapping;
    private final List<JwtValidationRule> userRules;
    private final Clock clock;
    private final DefaultJOSEProcessor<SecurityContext> joseProcessor = new DefaultJOSEProcessor<>();

    private JwtAuthenticator(
            Issuer issuer,
            List<JwtValidationRule> claimRules,
            UserMapping userMapping,
            List<JwtValidationRule> userRules,
            Clock clock) {
        this.issuer = issuer;
        this.claimRules = claimRules;
        this.userMapping = userMapping;
        this.userRules = userRules;
        this.clock = clock;
        joseProcessor.setJWSKeySelector(new JWSVerificationKeySelector<>(
                SUPPORTED_ALGORITHMS, issuer.keys().cachingSource()));
        joseProcessor.setJWSTypeVerifier((type, context) -> {
            // issuers use different types for ID and access tokens; the audience identifies the recipient
        });
    }

    static JwtAuthenticator read(Section section, Clock clock) {
        Issuer issuer = Issuer.read(section.section("issuer"));
        List<JwtValidationRule> claimRules = JwtValidationRule.readClaimRules(section.sections("claimValidationRules"));
        Section mappings = section.section("claimMappings");
        UserMapping mapping = UserMapping.read(mappings);
        List<JwtValidationRule> userRules = JwtValidationRule.readUserRules(section.sections("userValidationRules"));
        section.end();
        requireEmailVerifiedCheck(section, mappings.section("username").text("expression"));
        return new JwtAuthenticator(issuer, claimRules, mapping, userRules, clock);
    }

    /** An email address must be verified, or anyone could claim it. */
    private static void requireEmailVerifiedCheck(Section section, String username) {
        if (!EMAIL_CLAIM_PATTERN.matcher(username).find()
                || EMAIL_VERIFIED_PATTERN.matcher(username).find()) {
            return;
        }
        boolean checked = section.sections("claimValidationRules").stream()
                        .anyMatch(each -> EMAIL_VERIFIED_PATTERN
                                .matcher(each.text("expression"))
                                .find())
                || section.section("claimMappings").sections("extra").stream()
                        .anyMatch(each -> EMAIL_VERIFIED_PATTERN
                                .matcher(each.text("valueExpression"))
                                .find());
        if (!checked) {
            FieldErrors errors = section.errors();
            errors.invalid(
                    section.at("claimMappings").child("username", "expression"),
                    username,
                    "claims.email_verified must also be used, here or in a claimValidationRule: anyone can claim an"
                            + " address that is not verified");
        }
    }

    Issuer issuer() {
        return issuer;
    }

    /** Returns the token's user. May block while fetching the issuer's keys. */
    Caller authenticate(JWSObject token) {
        ObjectNode claims = verifySignature(token);
        validateClaims(claims);
        Budget budget = Budget.perObject();
        claimRules.forEach(each -> each.check(claims, budget));
        Caller user = userMapping.toUser(claims, budget);
        ObjectNode userInfo = toUserInfo(user);
        userRules.forEach(each -> each.check(userInfo, budget));
        return user;
    }

    private ObjectNode verifySignature(JWSObject token) {
        try {
            return Json.parseObject(joseProcessor.process(token, null).toBytes());
        } catch (BadJOSEException e) {
            throw new InvalidTokenException("the token is not signed with a key of the issuer");
        } catch (JOSEException e) {
            throw new InvalidTokenException("failed to fetch the issuer's keys", true);
        }
    }

    private void validateClaims(JsonNode claims) {
        Instant now = clock.instant();
        List<String> audiences = Claims.readStrings(claims.path("aud"), "the claim aud");
        if (!claims.path("iss").asString("").equals(issuer.url())) {
            throw new InvalidTokenException("the token has a different issuer");
        }
        if (audiences.stream().noneMatch(issuer.audiences()::contains)) {
            throw new InvalidTokenException(
                    "the token's audiences " + audiences + " match none of the configured audiences");
        }
        if (!now.isBefore(readTimeClaim(claims, "exp", Instant.EPOCH))) {
            throw new InvalidTokenException("the token has expired or has no expiration time");
        }
        if (now.plus(CLOCK_SKEW).isBefore(readTimeClaim(claims, "nbf", Instant.EPOCH))) {
            throw new InvalidTokenException("the token is not valid yet");
        }
    }

    private static Instant readTimeClaim(JsonNode claims, String name, Instant fallback) {
        JsonNode time = claims.path(name);
        return time.isNumber() ? Instant.ofEpochSecond((long) time.asDouble()) : fallback;
    }

    private static ObjectNode toUserInfo(Caller user) {
        ObjectNode info = Json.object().put("username", user.name()).put("uid", user.uid());
        addStrings(info.putArray("groups"), user.groups());
        ObjectNode extra = info.putObject("extra");
        user.extra().forEach((key, values) -> addStrings(extra.putArray(key), values));
        return info;
    }

    private static void addStrings(ArrayNode list, List<String> values) {
        values.forEach(list::add);
    }
}
