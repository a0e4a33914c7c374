// A worker waits up to 10 s for a job, so socketTimeout must be longer than that.
module.exports = {connectTimeout: 1000, socketTimeout: 12000, keepAlive: 2000};
