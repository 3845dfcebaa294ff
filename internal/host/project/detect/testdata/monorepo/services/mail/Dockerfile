FROM python:3.13
WORKDIR /app
COPY requirements.txt .
COPY . .
CMD ["uvicorn", "main:app", "--host", "0.0.0.0", "--port", "8500"]
