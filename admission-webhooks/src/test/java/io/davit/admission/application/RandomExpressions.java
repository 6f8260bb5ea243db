package io.davit.admission.application;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Generates CEL expressions about a pod spec. Nearly all are well typed, and many fail when they are evaluated. */
final class RandomExpressions {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$([A-Z])");

    /**
     * The forms of each type, separated by semicolons. Those on the first line end the recursion. {@code @} is the spec, and
     * {@code $S} is an expression of the type S. No result depends on the order of a map. No sum of quantities follows
     * {@code ==}, because kube-apiserver fails there, and Davit deliberately does not.
     */
    private static final Map<String, String> FORMS = Map.of(
            // bool
            "B", """
            true; false; has(@.hostPID); @.?hostPID.orValue(false); @.automountServiceAccountToken
            ($B && $B); ($B || $B); !($B); ($S == $S); ($S < $S); ($I < $I); ($D >= $I); ($S in $L); ($S in $M); $O.hasValue();
            ($O == $O); ($L == $L); ($M == $M); ($C == $C); has($M.app); has($C.?resources.limits); $S.startsWith($S);
            $S.contains($S); $S.matches('^[a-z]+$'); $L.all(x, x in $M); $M.exists(k, v, v == $S); $L.exists_one(x, $B);
            $L.all(i, x, i < $I); sets.contains($L, $L); sets.intersects($L, $L); $L.isSorted(); $Q.isLessThan($Q);
            ($Q == quantity('1')); isQuantity($S); isIP($S); isURL($S); isSemver($S); format.dns1123Label().validate($S).hasValue()""",
            // int
            "I", """
            0; 1; 2; (-1); @.terminationGracePeriodSeconds
            size($S); size($L); size($M); ($I + $I); ($I * $I); ($I / $I); ($I % $I); int($S); int($D); $S.indexOf($S);
            $S.indexOf($S, $I); $S.lastIndexOf($S); $L.indexOf($S); [$I, $I].max(); [$I, $I].sum(); $Q.compareTo($Q);
            $Q.asInteger(); $C.?ports[$I].containerPort.orValue($I); int(uint($I)); duration($S).getSeconds()""",
            // double
            "D", """
            0.0; 1.5; (-2.0)
            double($I); double($S); ($D / $D); ($D * $D); $Q.asApproximateFloat()""",
            // string
            "S", """
            'app'; ''; 'cpu'; '10'; '5m'; 'a/b:c'; 'Zoë'; @.restartPolicy
            ($S + $S); $M[$S]; $L[$I]; $O.orValue($S); $O.value(); $C.image; $C.name; ($B ? $S : $S); $S.upperAscii();
            $S.replace($S, $S); $S.replace($S, $S, $I); $S.substring($I); $S.substring($I, $I); $S.charAt($I); $L.join($S);
            $L.min(); string($I); string($B); string($D); $S.find('[0-9]+'); strings.quote($S)""",
            // list
            "L", """
            ['app', 'cpu']; @.containers.map(c, c.name); @.containers[0].args; @.containers[1].?args.orValue([])
            ($L + $L); [$S, ?$O]; $S.split($S); $S.split($S, $I); $C.?args.orValue($L); $L.filter(x, x != $S);
            $L.map(x, x + $S); $L.map(x, $B, x); $S.findAll('[a-z]', $I); $L.transformList(i, x, i != $I, x)""",
            // map
            "M", """
            @.nodeSelector; {'app': 'x'}; @.?overhead.orValue({})
            {$S: $S}; {?$S: $O}; $C.resources.limits; $C.?resources.limits.orValue($M); ($B ? $M : $M);
            $M.transformMap(k, v, v + $S)""",
            // optional string
            "O", """
            optional.of('app'); @.?hostname; @.?nodeSelector.app; @.?os.name
            $M[?$S]; $L[?$I]; $M.?app; @.?nodeSelector[$S]; @.?overhead[$S]; $C.?args[$I]; $C.?resources.limits[?$S];
            @.?containers[$I].image; $O.or($O); $O.optMap(x, x + $S); $O.optFlatMap(x, $M[?x]); optional.ofNonZeroValue($S);
            optional.of($M)[$S]; ($B ? $O : $O); $L.first(); $L.last()""",
            // container
            "C", """
            @.containers[0]; @.containers[1]
            @.containers[$I]; ($B ? $C : $C); @.containers.filter(c, $B)[0]""",
            // quantity
            "Q", """
            quantity('1'); quantity('1.5Gi')
            quantity($C.resources.limits.cpu); quantity($S); $Q.add($Q); $Q.sub($I)""");

    private final Random random;
    private final String spec;

    /** @param spec the expression for the pod spec */
    RandomExpressions(long seed, String spec) {
        this.random = new Random(seed);
        this.spec = spec;
    }

    /** Returns expressions that each fill the placeholders in one of the forms. */
    List<String> generate(int count, String... forms) {
        return Stream.generate(() -> expand(List.of(forms), 4).replace("@", spec))
                .limit(count)
                .toList();
    }

    private String expand(List<String> forms, int depth) {
        return PLACEHOLDER
                .matcher(forms.get(random.nextInt(forms.size())).strip())
                .replaceAll(type -> {
                    int remaining = depth - random.nextInt(1, 3);
                    String choices =
                            Objects.requireNonNull(FORMS.get(type.group(1))).split("\n", 2)[remaining > 0 ? 1 : 0];
                    return Matcher.quoteReplacement(expand(List.of(choices.split(";")), remaining));
                });
    }
}
