package isrgrade;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Ends the driver if a program hashes an object by its identity. Such hashes, and so the order of a HashSet, are the
 * same in every fresh JVM, but differ in each warm run. This file must compile with Java 8.
 *
 * <p>An instance holds the class file of one of the program's classes.
 */
public final class IdentityHashes {
    private static final String REASON = "the program hashes an object by its identity";

    /** A constant that shows such a hash of an object whose class is not the program's, such as an array. */
    private static final Pattern FOREIGN_HASH = Pattern.compile("identityHashCode|IdentityHashMap|"
            + "(Set|Map|Hashtable)<(\\[|Ljava/lang/(Object|StringBuilder|Runnable|Thread|Class)[;<]"
            + "|Ljava/util/(function|concurrent/atomic)/)");
    /** The type of a local variable is not in a class file. A set of arrays shows only in a set, and in a cast. */
    private static final Pattern HASH_SET = Pattern.compile("HashSet|^toSet$");

    // These are the tags of constants in a class file, and the size of the constant for each tag.
    private static final int TEXT = 1, LONG = 5, DOUBLE = 6, CLASS = 7, METHOD = 10, NAME_AND_TYPE = 12;
    private static final int[] SIZES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};
    private static final int PUBLIC = 0x1, INTERFACE = 0x200, SYNTHETIC = 0x1000, ENUM = 0x4000;
    private static final int INVOKESTATIC = 0xb8, IRETURN = 0xac;

    private final ByteBuffer file;
    private final int[] constants; // the offset of each constant's tag; 0 for an unused number
    private final int afterConstants;

    IdentityHashes(byte[] code) {
        file = ByteBuffer.wrap(code);
        constants = new int[file.getChar(8)];
        int at = 10;
        for (int i = 1; i < constants.length; i++) {
            int tag = code[at];
            constants[i] = at;
            at += 1 + (tag == TEXT ? 2 + file.getChar(at + 1) : SIZES[tag]);
            if (tag == LONG || tag == DOUBLE) {
                i++;
            }
        }
        afterConstants = at;
    }

    /** The method hashCode that {@link #watched} adds calls this. */
    public static int hashed() {
        Driver.giveUp(REASON);
        return 0;
    }

    /** Ends the driver if one of the classes is an enum of which a constant was hashed. No enum can have a hashCode. */
    static void checkEnums(Iterable<Class<?>> classes) {
        for (Class<?> type : classes) {
            try {
                for (Object constant : type.isEnum() ? type.getEnumConstants() : new Object[0]) {
                    Field hash = Enum.class.getDeclaredField("hash");
                    hash.setAccessible(true);
                    if (hash.getInt(constant) != 0) {
                        hashed();
                    }
                }
            } catch (ReflectiveOperationException | RuntimeException | LinkageError beforeJava21) {
                Driver.giveUp("cannot tell whether the program hashes an enum: " + beforeJava21);
            }
        }
    }

    /** Returns the class file, with a hashCode that ends the driver if the class would inherit that of Object. */
    byte[] watched(ClassLoader loader) throws ClassNotFoundException, IOException {
        if (hashesUnwatched()) {
            hashed();
        }
        if ((file.getChar(afterConstants) & (INTERFACE | ENUM)) != 0 || !inheritsIdentityHash(loader)) {
            return file.array();
        }
        int fields = afterConstants + 8 + 2 * file.getChar(afterConstants + 6);
        int methods = skipMembers(fields, new ArrayList<>());
        List<String> declared = new ArrayList<>();
        skipMembers(methods, declared);
        return declared.contains("hashCode()I") ? file.array() : withHashCode(methods);
    }

    private boolean inheritsIdentityHash(ClassLoader loader) throws ClassNotFoundException {
        String parent = text(operand(file.getChar(afterConstants + 4), 0)).replace('/', '.');
        try {
            return loader.loadClass(parent).getMethod("hashCode").getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException impossible) {
            return true;
        }
    }

    /** Reports whether the class may take such a hash where no added method would notice it. */
    private boolean hashesUnwatched() {
        boolean hasSet = false;
        boolean castsToArray = false;
        for (int i = 1; i < constants.length; i++) {
            int tag = constants[i] == 0 ? 0 : file.get(constants[i]);
            if (tag == TEXT && FOREIGN_HASH.matcher(text(i)).find()) {
                return true;
            }
            if (tag == METHOD && text(operand(operand(i, 0), 0)).equals("java/lang/Object")
                    && text(operand(operand(i, 1), 0)).equals("hashCode")) {
                return true;
            }
            hasSet |= tag == TEXT && HASH_SET.matcher(text(i)).find();
            castsToArray |= tag == CLASS && text(operand(i, 0)).startsWith("[");
        }
        return hasSet && castsToArray;
    }

    /** Adds the name and type of each field or method in the table at an offset, and returns the table's end. */
    private int skipMembers(int table, List<String> names) {
        int at = table + 2;
        for (int member = file.getChar(table); member > 0; member--) {
            names.add(text(file.getChar(at + 2)) + text(file.getChar(at + 4)));
            int attributes = file.getChar(at + 6);
            for (at += 8; attributes > 0; attributes--) {
                at += 6 + file.getInt(at + 2);
            }
        }
        return at;
    }

    /** Returns the class file with one more method, given the offset of its table of methods. */
    private byte[] withHashCode(int methods) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        // These are the numbers of the constants that are added, in their order.
        int hashCode = constants.length, type = hashCode + 1, code = type + 1, ownerName = code + 1;
        int calleeName = ownerName + 1, owner = calleeName + 1, signature = owner + 1, callee = signature + 1;
        out.write(file.array(), 0, 8);
        out.writeShort(callee + 1);
        out.write(file.array(), 10, afterConstants - 10);
        for (String text : new String[] {"hashCode", "()I", "Code", "isrgrade/IdentityHashes", "hashed"}) {
            out.write(TEXT);
            out.writeUTF(text);
        }
        out.write(CLASS);
        writeShorts(out, ownerName);
        out.write(NAME_AND_TYPE);
        writeShorts(out, calleeName, type);
        out.write(METHOD);
        writeShorts(out, owner, signature);
        out.write(file.array(), afterConstants, methods - afterConstants);
        out.writeShort(file.getChar(methods) + 1);
        writeShorts(out, PUBLIC | SYNTHETIC, hashCode, type, 1, code); // The method has one attribute, its code.
        out.writeInt(16); // the attribute's size
        writeShorts(out, 1, 1); // the sizes of the stack and of the variables
        out.writeInt(4); // the size of the instructions
        out.write(INVOKESTATIC);
        out.writeShort(callee);
        out.write(IRETURN);
        writeShorts(out, 0, 0); // no handlers of exceptions, and no further attributes
        out.write(file.array(), methods + 2, file.capacity() - methods - 2);
        return bytes.toByteArray();
    }

    private static void writeShorts(DataOutputStream out, int... values) throws IOException {
        for (int value : values) {
            out.writeShort(value);
        }
    }

    /** Returns the number of the first or second constant that a constant refers to. */
    private int operand(int constant, int index) {
        return file.getChar(constants[constant] + 1 + 2 * index);
    }

    private String text(int constant) {
        return new String(file.array(), constants[constant] + 3, operand(constant, 0), StandardCharsets.UTF_8);
    }
}
