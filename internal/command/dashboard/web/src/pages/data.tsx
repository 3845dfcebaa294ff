import type { Migrations, Snapshots } from '../types'
import { useFetch } from '../api'
import { HealthMark } from '../marks'
import { moment } from '../time'
import { amount } from '../units'
import { ago, Content } from './table'

/** Data has the migrations and the snapshots of the databases. */
export function Data() {
  return (
    <div class="columns">
      <MigrationList />
      <SnapshotList />
    </div>
  )
}

const fine = ['applied', 'covered', 'pending']

function MigrationList() {
  const loaded = useFetch<Migrations>('/api/migrations')
  return (
    <section>
      <h2>Migrations</h2>
      <Content loaded={loaded}>
        {({ database, app, list }) => (
          <>
            <p class="soft">
              Those of {app}, in the database {database}.{' '}
              {list.some((one) => one.state === 'pending') && (
                <>
                  Apply the pending ones: <code>pawskind db migrate</code>
                </>
              )}
            </p>
            <table class="short">
              <thead>
                <tr>
                  <th>Version</th>
                  <th>File</th>
                  <th>State</th>
                  <th>Applied</th>
                </tr>
              </thead>
              <tbody>
                {list.toReversed().map((one) => (
                  <tr key={one.script}>
                    <td>{one.version}</td>
                    <th scope="row">{one.script}</th>
                    <td>
                      {!fine.includes(one.state) && <HealthMark health="Degraded" quiet />} {one.state}
                    </td>
                    <td>{one.applied && moment(one.applied)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </>
        )}
      </Content>
    </section>
  )
}

function SnapshotList() {
  const loaded = useFetch<Snapshots>('/api/snapshots')
  return (
    <section>
      <h2>Snapshots</h2>
      <p class="soft">
        To go back to one: <code>pawskind snapshot restore NAME</code>. To undo that:{' '}
        <code>pawskind snapshot undo</code>
      </p>
      <Content loaded={loaded}>
        {({ list }) =>
          list.length === 0 ? (
            <p class="soft">
              There are none. Save one: <code>pawskind snapshot save</code>
            </p>
          ) : (
            <table class="short">
              <thead>
                <tr>
                  <th>Name</th>
                  <th>Saved</th>
                  <th>Size</th>
                </tr>
              </thead>
              <tbody>
                {list.map((one) => (
                  <tr key={one.name}>
                    <th scope="row">{one.name}</th>
                    <td title={moment(one.time)}>{ago(one.time)}</td>
                    <td>{one.bytes ? amount(one.bytes) : ''}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          )
        }
      </Content>
    </section>
  )
}
