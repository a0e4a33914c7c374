"""The application of a Celery worker. As a program, it is the producer."""
import celery
import jobs
import kombu.exceptions
import redis
from timeouts import TIMEOUTS

app = celery.Celery(broker=f"redis://{jobs.HOST}:6379")
app.conf.broker_transport_options = TIMEOUTS
work = app.task(jobs.work)

if __name__ == "__main__":
    jobs.produce(work.delay, (kombu.exceptions.OperationalError, redis.RedisError))
