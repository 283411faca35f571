package isrgrade;

import java.io.*;
import java.util.*;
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
