// With the argument "work", a BullMQ worker. Without, its producer.
const fs = require('node:fs');
const {setTimeout: sleep} = require('node:timers/promises');
const {Queue, Worker} = require('bullmq');
const timeouts = require('../../../examples/queues/timeouts.js');

const options = {connection: {host: process.env.REDIS_HOST, port: 6379, ...timeouts}};
const note = (file, number) => fs.appendFileSync(file, `${number}\n`);

async function produce() {
  const queue = new Queue('jobs', options);
  for (let number = 0; !fs.existsSync('stop'); number++) {
    await queue.add('job', {number}).then(() => note('acknowledged', number), console.error);
    await sleep(50);
  }
  await queue.close();
}

if (process.argv[2] === 'work') {
  new Worker('jobs', async job => note('done', job.data.number), options);
} else {
  produce();
}
