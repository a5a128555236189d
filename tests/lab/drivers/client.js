// Writes numbered rows by node-postgres; see driverlib/clients.py.
const { Pool } = require('pg')

const [name, words] = process.argv.slice(2)
const pool = new Pool({ max: 1, ...eval(`(${words})`) })
pool.on('error', () => {})

// The pool has one session, so all statements meet there.
async function around (statement) {
  if (process.env.IN_TRANSACTIONS) await pool.query(statement)
}

async function listen () {
  const session = await pool.connect()
  const ended = new Promise((resolve, reject) => session.on('error', reject))
  try {
    await Promise.all([ended, session.query('listen news').then(() => console.log('ok 0'))])
  } finally {
    session.release(true)
  }
}

async function write () {
  for (let number = 1; ; ++number) {
    try {
      if (process.env.LISTENS) await listen()
      await around('begin')
      await pool.query('insert into written values ($1, $2) returning ballast(client)', [name, number])
      await around('select pg_sleep(0.05)')
      await around('commit')
      console.log(`ok ${number}`)
    } catch (error) {
      console.log(`no ${error.code || error.message.replaceAll(' ', '_')}`)
    }
    await new Promise(resolve => setTimeout(resolve, 100))
  }
}
write()
