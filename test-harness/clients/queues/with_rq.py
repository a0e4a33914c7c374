"""With the argument "work", an RQ worker. Without, its producer."""
import sys

import jobs
import redis
import rq
from redis.backoff import ConstantBackoff
from redis.retry import Retry
from timeouts import TIMEOUTS

connection = redis.Redis(jobs.HOST, retry=Retry(ConstantBackoff(1), 120), **TIMEOUTS)
queue = rq.Queue(connection=connection)
if sys.argv[1:] == ["work"]:
    rq.Worker([queue], connection=connection).work()
else:
    jobs.produce(lambda number: queue.enqueue(jobs.work, number), redis.RedisError)
