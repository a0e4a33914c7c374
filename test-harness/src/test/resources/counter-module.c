/* A Valkey module with one data type, for tests of resharding. COUNTER.ADD key n adds n and returns the sum.
 * With any argument, it makes its server answer OK to each key that MIGRATE brings, and drop it.
 *
 * It does not opt in to atomic slot migration. It needs no header and no C library: a server hands a module the
 * function that looks up all others, as the first word of the context. */

#ifndef VERSION
#define VERSION 1
#endif

static void (*announce)(void *, const char *, int, int);
static void *(*createType)(void *, const char *, int, void *);
static int (*createCommand)(void *, const char *, void *, const char *, int, int, int);
static void *(*openKey)(void *, void *, int);
static void (*closeKey)(void *);
static void *(*getValue)(void *);
static int (*setValue)(void *, void *, void *);
static int (*toNumber)(void *, long long *);
static int (*replyNumber)(void *, long long);
static int (*replyError)(void *, const char *);
static int (*replicate)(void *);
static void (*saveNumber)(void *, long long);
static long long (*loadNumber)(void *);
static void *(*allocate)(unsigned long, unsigned long);
static void (*release)(void *);
static void *(*addFilter)(void *, void *, int);
static int (*wordCount)(void *);
static void *(*word)(void *, int);
static int (*replaceWord)(void *, int, void *);
static int (*deleteWord)(void *, int);
static const char *(*text)(void *, unsigned long *);
static void *(*createText)(void *, const char *, unsigned long);

static void *type;

static void *load(void *io, int encoding) {
    long long *sum = allocate(1, sizeof *sum);
    *sum = loadNumber(io);
    return sum;
}

static void save(void *io, void *sum) {
    saveNumber(io, *(long long *)sum);
}

static int add(void *context, void **words, int count) {
    long long amount;
    if (count != 3 || toNumber(words[2], &amount)) return replyError(context, "ERR usage: COUNTER.ADD key n");
    void *key = openKey(context, words[1], 3 /* read and write */);
    long long *sum = getValue(key);
    if (!sum) setValue(key, type, sum = allocate(1, sizeof *sum));
    *sum += amount;
    closeKey(key);
    replicate(context);
    return replyNumber(context, *sum);
}

/* RESTORE-ASKING is the only command of 14 letters that the tests send. It becomes SELECT 0, which answers OK. */
static void forget(void *command) {
    unsigned long length;
    text(word(command, 0), &length);
    if (length != 14) return;
    replaceWord(command, 0, createText(0, "SELECT", 6));
    replaceWord(command, 1, createText(0, "0", 1));
    while (wordCount(command) > 2) deleteWord(command, 2);
}

int ValkeyModule_OnLoad(void *context, void **arguments, int count) {
    int (*find)(const char *, void *) = *(void **)context;
    if (find("ValkeyModule_SetModuleAttribs", &announce) || find("ValkeyModule_CreateDataType", &createType) ||
        find("ValkeyModule_CreateCommand", &createCommand) || find("ValkeyModule_OpenKey", &openKey) ||
        find("ValkeyModule_CloseKey", &closeKey) || find("ValkeyModule_ModuleTypeGetValue", &getValue) ||
        find("ValkeyModule_ModuleTypeSetValue", &setValue) || find("ValkeyModule_StringToLongLong", &toNumber) ||
        find("ValkeyModule_ReplyWithLongLong", &replyNumber) || find("ValkeyModule_ReplyWithError", &replyError) ||
        find("ValkeyModule_ReplicateVerbatim", &replicate) || find("ValkeyModule_SaveSigned", &saveNumber) ||
        find("ValkeyModule_LoadSigned", &loadNumber) || find("ValkeyModule_Calloc", &allocate) ||
        find("ValkeyModule_Free", &release) || find("ValkeyModule_RegisterCommandFilter", &addFilter) ||
        find("ValkeyModule_CommandFilterArgsCount", &wordCount) || find("ValkeyModule_CommandFilterArgGet", &word) ||
        find("ValkeyModule_CommandFilterArgReplace", &replaceWord) ||
        find("ValkeyModule_CommandFilterArgDelete", &deleteWord) || find("ValkeyModule_StringPtrLen", &text) ||
        find("ValkeyModule_CreateString", &createText))
        return 1;
    announce(context, "counter", VERSION, 1);
    if (count > 0) addFilter(context, forget, 0);
    struct {
        unsigned long long version;
        void *load, *save, *rewrite, *size, *digest, *release;
    } methods = {1, load, save, 0, 0, 0, release};
    type = createType(context, "counter-1", 0, &methods);
    return !type || createCommand(context, "counter.add", add, "write", 1, 1, 1);
}
