package com.gomomento.valkey.operator.mover.rdb;

/** The numbers of value types. Redis and Valkey agree up to 21. For higher numbers, the file's header tells which server's numbers apply. */
final class Types {

    static final int VALKEY_8_FORMAT = 11;
    static final int VALKEY_9_FORMAT = 80;
    static final int VALKEY_9_2_FORMAT = 81;

    static final int STRING = 0;
    static final int LIST = 1;
    static final int SET = 2;
    static final int ZSET = 3;
    static final int HASH = 4;
    static final int ZSET_2 = 5;
    static final int MODULE_2 = 7;
    static final int HASH_ZIPMAP = 9;
    static final int LIST_ZIPLIST = 10;
    static final int SET_INTSET = 11;
    static final int ZSET_ZIPLIST = 12;
    static final int HASH_ZIPLIST = 13;
    static final int LIST_QUICKLIST = 14;
    static final int STREAM = 15;
    static final int HASH_LISTPACK = 16;
    static final int ZSET_LISTPACK = 17;
    static final int LIST_QUICKLIST_2 = 18;
    static final int STREAM_2 = 19;
    static final int SET_LISTPACK = 20;
    static final int STREAM_3 = 21;

    static final int VALKEY_HASH_2 = 22;
    static final int VALKEY_PATH_HASH = 23;

    static final int REDIS_HASH_METADATA = 24;
    static final int REDIS_HASH_LISTPACK_EX = 25;
    static final int REDIS_STREAM_4 = 26;
    static final int REDIS_STREAM_5 = 27;
    static final int REDIS_ARRAY = 28;

    private Types() {}
}
