package isrgrade;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Uses the parts of the JDK that small programs often use. The classes that it loads go into the archive that
 * java_cache.go makes. This file must compile with Java 8.
 */
public final class Training {
    private Training() {}

    public static void main(String[] args) throws IOException {
        new BufferedReader(new InputStreamReader(System.in)).readLine();
        Scanner words = new Scanner("1 2\n");
        List<Long> numbers = new ArrayList<>();
        while (words.hasNextLong()) {
            numbers.add(words.nextLong());
        }
        words.nextLine();
        numbers.sort(Comparator.comparingLong(n -> n));
        numbers.stream().filter(n -> n > 0).findFirst();

        Map<Long, Set<Long>> sets = new TreeMap<>();
        sets.computeIfAbsent(1L, key -> new TreeSet<>(new LinkedHashSet<>(numbers)));
        new LinkedHashMap<>(sets).values().removeIf(Set::isEmpty);

        String joined = numbers.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
        long least = Arrays.stream("1 2".split("\\s+")).mapToLong(Long::parseLong).min().orElse(0);
        PrintWriter out = new PrintWriter(new BufferedWriter(new OutputStreamWriter(System.out)));
        out.printf("%d %s%n", least, new StringJoiner(",").add(joined));
        out.flush();
    }
}
