"""The producer for an RQ worker."""
import jobs
import redis
import rq

queue = rq.Queue(connection=redis.Redis(jobs.HOST))
jobs.produce(lambda number: queue.enqueue(jobs.work, number), redis.RedisError)
