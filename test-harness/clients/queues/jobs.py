"""The job and the producer that Celery and RQ share; README.md in this folder describes them."""
import itertools
import os
import time
import traceback

HOST = os.environ["REDIS_HOST"]


def note(file, number):
    with open(file, "a") as numbers:
        numbers.write(f"{number}\n")


def work(number):
    note("done", number)


def produce(enqueue, errors):
    for number in itertools.count():
        if os.path.exists("stop"):
            return
        try:
            enqueue(number)
            note("acknowledged", number)
        except errors:
            traceback.print_exc(limit=0)
        time.sleep(0.05)
