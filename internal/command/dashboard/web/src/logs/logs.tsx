import './logs.css'
import { useEffect, useState } from 'preact/hooks'
import type { Histogram, LogLine } from '../types'
import { explain, useFetch } from '../api'
import { choose, link, useAddress } from '../address'
import { clock, moment } from '../time'
import { Bars } from './bars'
import { Rows } from './rows'
import { useLines } from './source'

const spans: [string, number][] = [
  ['15 minutes', 900],
  ['1 hour', 3600],
  ['6 hours', 21_600],
  ['1 day', 86_400],
  ['7 days', 604_800],
]

/** filters are the parameters of the address that select lines. */
const filters = ['text', 'query', 'service', 'level', 'trace']

/** Logs searches the messages of all services. The search runs in the cluster; the page has only some of the lines. */
export function Logs() {
  const { query } = useAddress()
  const [chosen, setChosen] = useState<LogLine>()
  const selected = new URLSearchParams(filters.flatMap((name) => (query.get(name) ? [[name, query.get(name)!]] : [])))
  const at = query.get('at') ?? ''
  const span = Number(query.get('span')) || 900
  const source = useLines(selected.toString(), at, !query.get('query'))
  const middle = Date.parse(at)
  const period = at
    ? `from=${new Date(middle - span * 500).toISOString()}&to=${new Date(middle + span * 500).toISOString()}`
    : `span=${span}`
  const { data: histogram } = useFetch<Histogram>(`/api/histogram?${selected}&${period}`, at ? 0 : Math.max(5000, span))
  useEffect(() => setChosen(undefined), [selected.toString(), at])
  return (
    <div class="logs">
      <Filters query={query} span={span} />
      {histogram && <Bars histogram={histogram} at={at} />}
      <p class="soft" aria-live="polite">
        {at ? `Around ${moment(at)}. ` : query.get('query') ? 'Newest lines. ' : 'Live: new lines appear at the end. '}
        {source.note}
        {source.skipped > 0 && ` Too many lines to show: ${5 * source.skipped} a second are left out.`}
        {source.trouble && explain(source.trouble)}
        {!source.loading && !source.lines.length && !source.trouble && 'No line matches.'}
      </p>
      <Rows source={source} at={at} chosen={chosen} choose={setChosen} />
      {chosen && <Details line={chosen} close={() => setChosen(undefined)} />}
    </div>
  )
}

function Filters({ query, span }: { query: URLSearchParams; span: number }) {
  const { data: services } = useFetch<string[]>('/api/services')
  const kind = query.has('query') ? 'query' : 'text'
  const [text, setText] = useState(query.get(kind) ?? '')
  useEffect(() => setText(query.get(kind) ?? ''), [query.get(kind)])
  const search = (event: Event) => {
    event.preventDefault()
    choose({ [kind]: text.trim() })
  }
  return (
    <form class="controls" role="search" onSubmit={search}>
      <select
        aria-label="Kind of search"
        value={kind}
        onChange={(event) =>
          choose(event.currentTarget.value === 'query' ? { text: '', query: text || '*' } : { query: '' })
        }
      >
        <option value="text">Words</option>
        <option value="query">LogsQL</option>
      </select>
      <input
        type="search"
        class="search"
        value={text}
        aria-label="Search"
        placeholder={kind === 'text' ? 'connection refused, or timeout*' : 'status:>=500 duration_ms:>200'}
        onInput={(event) => setText(event.currentTarget.value)}
        onChange={search}
      />
      <input
        list="services"
        aria-label="Service or pod"
        placeholder="all services"
        value={query.get('service') ?? ''}
        onChange={(event) => choose({ service: event.currentTarget.value })}
      />
      <datalist id="services">
        {services?.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      <select
        aria-label="Level"
        value={query.get('level') ?? ''}
        onChange={(event) => choose({ level: event.currentTarget.value })}
      >
        <option value="">all levels</option>
        <option value="warn">warnings and errors</option>
        <option value="error">errors</option>
      </select>
      <select
        aria-label="Length of the histogram"
        value={span}
        onChange={(event) => choose({ span: event.currentTarget.value })}
      >
        {spans.map(([name, seconds]) => (
          <option key={seconds} value={seconds}>
            {name}
          </option>
        ))}
      </select>
      {query.get('trace') && (
        <button type="button" onClick={() => choose({ trace: '' })}>
          Request {query.get('trace')!.slice(0, 8)}… ×
        </button>
      )}
      {query.get('at') && (
        <button type="button" class="main" onClick={() => choose({ at: '' })}>
          Back to now
        </button>
      )}
    </form>
  )
}

/** Details shows everything that is known of a line. */
function Details({ line, close }: { line: LogLine; close: () => void }) {
  const facts = Object.entries({
    service: line.service,
    pod: line.pod,
    role: line.role,
    logger: line.logger,
    ...line.attributes,
  }).filter(([, value]) => value)
  return (
    <aside class="details" aria-label="Chosen line">
      <div class="controls">
        <b>{clock(line.time, 'milli')}</b>
        {line.trace && <a href={link('/logs', { trace: line.trace, at: line.time })}>All lines of this request</a>}
        {line.trace && <a href={link('/requests', { id: line.trace })}>What it did</a>}
        {line.pod && <a href={link('/logs', { service: line.pod, at: line.time })}>Only {line.pod}</a>}
        <a href={link('/logs', { at: line.time })}>All services at this time</a>
        <a href={link('/', { at: line.time })}>The environment at this time</a>
        <button type="button" onClick={close}>
          Close
        </button>
      </div>
      <pre>{line.text}</pre>
      <dl>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </aside>
  )
}
