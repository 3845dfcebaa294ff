import './requests.css'
import type { Requests as Data } from '../types'
import { choose, link, useAddress } from '../address'
import { useFetch } from '../api'
import { Content } from '../pages/table'
import { moment } from '../time'
import { milliseconds, Waterfalls } from './waterfall'

const limits: [string, string][] = [
  ['any duration', ''],
  ['100 ms or more', '100'],
  ['500 ms or more', '500'],
  ['2 s or more', '2000'],
]

/** Requests lists what apps have recorded, and shows what the chosen request did in all apps and databases. */
export function Requests() {
  const { query } = useAddress()
  const id = query.get('id') ?? ''
  const slower = query.get('slower') ?? ''
  const loaded = useFetch<Data>(link('/api/requests', { slower }), 5000)
  return (
    <div class={`requests ${id ? 'open' : ''}`}>
      <section aria-label="Newest requests">
        <div class="controls">
          <select
            aria-label="Duration"
            value={slower}
            onChange={(event) => choose({ slower: event.currentTarget.value })}
          >
            {limits.map(([name, value]) => (
              <option key={value} value={value}>
                {name}
              </option>
            ))}
          </select>
          <form
            onSubmit={(event) => {
              event.preventDefault()
              choose({ id: new FormData(event.currentTarget).get('id')!.toString().trim() })
            }}
          >
            <input name="id" type="search" aria-label="Identifier" placeholder="X-Trace-ID or trace id" value={id} />
          </form>
        </div>
        <Content loaded={loaded}>{(data) => <List data={data} id={id} filtered={slower !== ''} />}</Content>
      </section>
      {id && <Waterfalls id={id} />}
    </div>
  )
}

function List({ data, id, filtered }: { data: Data; id: string; filtered: boolean }) {
  if (!data.recording.length && !data.list.length) {
    return (
      <p class="sorry">
        No app records its requests. Restart them so that they do: <code>pawskind trace on</code>
      </p>
    )
  }
  if (!data.list.length) return <p class="sorry">{filtered ? 'No request took that long.' : 'No request yet.'}</p>
  return (
    <table class="short">
      <thead>
        <tr>
          <th>Time</th>
          <th>Duration</th>
          <th>App</th>
          <th>Request</th>
        </tr>
      </thead>
      <tbody>
        {data.list.map((one) => (
          <tr key={one.id + one.time} class={one.id === id ? 'current' : ''}>
            <td>{moment(one.time)}</td>
            <td>{milliseconds(one.seconds)}</td>
            <td>{one.app}</td>
            <th scope="row" class={one.error ? 'failed' : ''}>
              <button class="link" onClick={() => choose({ id: one.id })}>
                {one.what}
              </button>
            </th>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
